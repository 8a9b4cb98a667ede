/** Finds the line of an argument in the text that was run. Plans have no positions, and a stored run has no syntax tree. */
import type { KindValue } from '../../../api/expr.ts';

const COMMENTS_AND_TEXTS = /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"/g;
const DECLARATION = /^[ \t]*\p{L}+[ \t]+([\p{L}_][\p{L}\d_]*)[ \t]*[=({]/u;
const NAMES = /[\p{L}_][\p{L}\d_]*/gu;

interface Declaration {
  readonly name: string;
  /** From 1. */
  readonly line: number;
  text: string;
}

/**
 * The line of the argument `param` in the call of `owner`, or the line of that call. For a call in another file, it is
 * the `train` line. Only declarations that the experiment uses are searched.
 */
export function settingLine(text: string, experiment: string, owner: KindValue, param: string): number | undefined {
  const used = usedBy(experiment, declarationsIn(text));
  if (used.length === 0) return undefined;
  const values = Object.values(owner.args);
  const calls = used.flatMap((declaration) =>
    [...declaration.text.matchAll(NAMES)]
      .filter(({ 0: name, index }) => name === owner.kind && declaration.text[index + name.length] === '(')
      .map(({ index }) => {
        const call = ownArguments(declaration.text.slice(index));
        const argument = [...call.matchAll(NAMES)].find((name) => call.startsWith(`${param}:`, name.index));
        // A sweep can have several calls of one kind.
        const nEqual = (call.match(/\d[\d.]*(e-?\d+)?/g) ?? []).filter((number) =>
          values.includes(Number(number)),
        ).length;
        const isSignature = declaration.name === owner.kind;
        const isNamed = declaration.name === owner.label || call === owner.label;
        const score = isSignature ? -1 : nEqual + (argument ? 0.5 : 0) + (isNamed ? values.length : 0);
        return { score, line: lineAt(declaration, index + (argument?.index ?? 0)) };
      }),
  );
  const best = calls.sort((a, b) => b.score - a.score).at(0);
  return best?.line ?? lineAt(used[0], Math.max(0, used[0].text.search(/\btrain\b/)));
}

const lineAt = ({ text, line }: Declaration, offset: number): number =>
  line + text.slice(0, offset).split('\n').length - 1;

function declarationsIn(text: string): readonly Declaration[] {
  const code = text.replace(COMMENTS_AND_TEXTS, (skipped) => skipped.replace(/./g, ' '));
  const declarations: Declaration[] = [];
  let depth = 0;
  for (const [index, line] of code.split('\n').entries()) {
    const name = depth === 0 && DECLARATION.exec(line)?.[1];
    if (name) declarations.push({ name, line: index + 1, text: '' });
    const current = declarations.at(-1);
    if (current) current.text += `${line}\n`;
    depth += line.split(/[({[]/).length - line.split(/[)}\]]/).length;
  }
  return declarations;
}

/** The experiment comes first. */
function usedBy(experiment: string, declarations: readonly Declaration[]): readonly Declaration[] {
  const isExperiment = ({ text }: Declaration): boolean => /^\s*experiment\b/.test(text);
  const used = new Set(declarations.filter((one) => one.name === experiment && isExperiment(one)));
  for (const { text } of used) {
    const names = new Set(text.match(NAMES));
    for (const other of declarations) if (names.has(other.name) && !isExperiment(other)) used.add(other);
  }
  return [...used];
}

/** The call with which `text` begins, with blanks for the arguments of inner calls. */
function ownArguments(text: string): string {
  let call = '';
  let depth = 0;
  for (const character of text) {
    if (character === '(') depth++;
    call += depth > 1 ? ' ' : character;
    if (character === ')' && --depth === 0) break;
  }
  return call;
}
