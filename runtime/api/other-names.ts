/** The other names of a kind, a parameter or a metric. Reference, hover, search, completion and hints read them. */
import { memoizeText } from './memoize-text.ts';

export interface OtherNames {
  /**
   * The usual names of the same thing, as people write them: `'MFU'`, `'tensor parallel size'`. A flag or an argument of
   * another program is followed by that program: `'--tensor-model-parallel-size (Megatron-LM)'`. The reference shows them.
   */
  readonly knownAs?: readonly string[];
  /** For a parameter: further names of the same value, in lower case. They are not shown, and a quick fix renames them. */
  readonly synonyms?: readonly string[];
  /**
   * Further words that lead to it and are not shown, in lower case: other spellings, and related subjects. No quick fix
   * renames such an argument, even if `knownAs` shows its name, because its value can mean something else.
   */
  readonly calledElsewhere?: readonly string[];
}

export interface Aliased {
  /** Names that files can write instead of its own. Plans and results have its own name. */
  readonly aliases?: readonly string[];
}

/** An item of `knownAs`. */
export function partsOfKnownName(text: string): { readonly name: string; readonly program?: string } {
  const [, name = text, program] = /^(.*) \((.*)\)$/.exec(text) ?? [];
  return { name, program };
}

const withoutProgram = memoizeText((text) => partsOfKnownName(text).name);

export const knownNamesOf = ({ knownAs = [] }: OtherNames): string[] => knownAs.map(withoutProgram);

export const otherNamesOf = (record: OtherNames & Aliased): string[] => [
  ...(record.aliases ?? []),
  ...knownNamesOf(record),
  ...(record.synonyms ?? []),
  ...(record.calledElsewhere ?? []),
];

/** Ignores case and separators. */
const bare = memoizeText((name) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ''));
const bareWithoutPrefix = memoizeText((name) => bare(name.replace(/^.*[a-z]\.(?=[a-z])/i, '')));

/** Whether one of `names` is `name`, also without its prefix: `parallelism.tensor_parallel_degree`. */
export function hasName(names: readonly string[], name: string): boolean {
  const wanted = bare(name);
  return names.some((one) => bare(one) === wanted || bareWithoutPrefix(one) === wanted);
}

export const isCalled = (record: OtherNames & Aliased, name: string): boolean => hasName(otherNamesOf(record), name);
