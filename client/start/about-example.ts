/** The index of the examples, and the description and required files that the text of each one gives. */
import index from '../../examples/index.json' with { type: 'json' };

/** In reading order. Names have no extension. */
export const EXAMPLES: readonly { readonly name: string; readonly subject: string }[] = index.flatMap(
  ({ subject, names }) => names.map((name) => ({ name, subject })),
);

const FILES = new Map<string, readonly string[] | undefined>(index.flatMap(({ files }) => Object.entries(files ?? {})));

/** The paths of the files that an example reads. The index lists them, because a web server lists no folders. */
export const filesOfExample = (name: string): readonly string[] => FILES.get(name) ?? [];

/** The first sentence of the comment at the beginning of the file; empty without one. */
export function firstSentence(text: string): string {
  const [, block, lines] = /^\s*(?:\/\*\*(.*?)\*\/|((?:\/\/[^\n]*\n?)+))/s.exec(text) ?? [];
  const words = (block ?? lines ?? '').replace(/^[ \t]*(?:\*|\/\/)[ \t]?/gm, '').split(/\n\s*\n/, 1)[0];
  const paragraph = words.trim().replace(/\s+/g, ' ');
  return /^.*?[^.]{3}[.?!](?= [A-Z`]|$)/.exec(paragraph)?.[0] ?? paragraph;
}

/** Relative paths in quotes, within the folder of the file. */
export function filesNamedIn(text: string): string[] {
  const named = [...text.matchAll(/"\.\/([^"\n]+)"/g)].map(([, path]) => path);
  return [...new Set(named)].filter((path) => !path.split('/').includes('..'));
}
