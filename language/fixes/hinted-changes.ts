/**
 * Reads the changes that a hint asks for, so that the hints of all kinds, also of plugins, have a quick fix that cannot
 * differ from them. A change is a verb and code in backticks; `or` and a comma repeat the verb.
 */

export type HintedChange =
  /** "add `fold: true`" */
  | { readonly is: 'argument'; readonly name: string; readonly value: string }
  /** "remove `split`" */
  | { readonly is: 'removal'; readonly name: string }
  /** "use `ring`" */
  | { readonly is: 'kind'; readonly name: string; readonly text: string }
  /** "write `using parameterServer`", "add the line `routes spray`" */
  | { readonly is: 'clause'; readonly word: string; readonly value: string };

const VERB_AND_CODE = /(?:(\b(?:add|write|use|try|set|with|such as|remove|omit|or)|[,:]) (?:the \w+ )?)?`([^`]+)`/g;

/** In the order of the hint. Code with an ellipsis is incomplete, and left out. */
export function hintedChanges(hint: string): readonly HintedChange[] {
  let removes = false;
  return [...hint.matchAll(VERB_AND_CODE)].flatMap(([, verb, text]): HintedChange[] => {
    if (!verb || /…|\.\.\./.test(text)) return [];
    if (verb !== 'or' && verb !== ',') removes = verb === 'remove' || verb === 'omit';
    const [, name, separator, value] = /^(\w+)(: | |\(|$)(.*)/.exec(text) ?? [];
    if (name === undefined) return [];
    if (removes) return [{ is: 'removal', name }];
    if (separator === ': ') return [{ is: 'argument', name, value }];
    return [separator === ' ' ? { is: 'clause', word: name, value } : { is: 'kind', name, text }];
  });
}

/** For an unknown argument: the parameter in "set it on the problem, as in `softmaxRegression(split: …)`". */
export const hintedParameter = (hint: string): string | undefined =>
  /^set .*, as in `(?:\w+: )?\w+\((?:…, )?(\w+): /.exec(hint)?.[1];
