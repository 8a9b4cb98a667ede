/** Says in a few words what has changed between two runs: `lr 0.003 → 0.03`. */
import { changedLines } from './changed-lines.ts';
import { changedPaths, type PastRun, textsOf } from './past-run.ts';

const MAX_CHANGES = 3;
const MAX_LENGTH = 60;
/** A number with its sign, a name, or any other character; each with the blanks before it. */
const TOKEN = /\s*(?:-?\d[\d_]*(?:\.\d+)?(?:e[-+]?\d+)?|[\p{L}_][\p{L}\d_]*|\S)/gu;

export function describeChanges(before: PastRun, after: PastRun): string {
  const old = textsOf(before);
  const changes = [...textsOf(after)].flatMap(([path, text]) => {
    const then = old.get(path);
    return then === undefined || then === text ? [] : (changesInText(then, text) ?? `${path} changed`);
  });
  const hasOtherModules = JSON.stringify(before.modules) !== JSON.stringify(after.modules) && changes.length > 0;
  for (const { path, hash } of after.inputs ?? []) {
    const then = before.inputs?.find((input) => input.path === path);
    const isModel = path.endsWith('.py');
    if (then && then.hash !== hash && !(isModel && hasOtherModules))
      changes.push(`${isModel ? 'inputs of ' : ''}${path} changed`);
  }
  changes.push(...changedPaths(before.readFiles ?? {}, after.readFiles ?? {}).map((path) => `${path} changed`));
  if (changes.length === 0 && JSON.stringify(before.set) !== JSON.stringify(after.set))
    changes.push(...(after.set?.map(({ name, value }) => `--set ${name}=${value}`) ?? ['without --set']));
  if (before.seed !== after.seed) changes.push(`seed ${before.seed ?? 'default'} → ${after.seed ?? 'default'}`);
  const shown = changes
    .slice(0, MAX_CHANGES)
    .map((text) => (text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text));
  if (changes.length > MAX_CHANGES) shown.push(`${changes.length - MAX_CHANGES} more`);
  return shown.join(', ') || 'no edits';
}

function changesInText(before: string, after: string): readonly string[] | undefined {
  const lines = changedLines(before, after);
  // Indentation has a meaning in Python.
  if (!lines?.length) return undefined;
  const removed = lines.filter(({ isNew }) => !isNew).map(({ text }) => text);
  const changes = lines
    .filter(({ isNew }) => isNew)
    .flatMap(({ text }) => {
      const partner = removed.findIndex((line) => headOf(line) === headOf(text));
      return partner < 0 ? [`+ ${text}`] : changesInLine(removed.splice(partner, 1)[0], text);
    });
  return [...changes, ...removed.map((text) => `− ${text}`)];
}

/** What a line assigns to, or else its first word. */
const headOf = (line: string): string | undefined => /^[\w ]+=|^\w*/.exec(line)?.[0];

function changesInLine(before: string, after: string): readonly string[] {
  const old: string[] = before.match(TOKEN) ?? [];
  const now: string[] = after.match(TOKEN) ?? [];
  const isNumber = (token: string): boolean => /^\s*-?\d/.test(token);
  const differing = now.flatMap((token, i) => (token.trim() === old[i]?.trim() ? [] : [i]));
  const change = (start: number, nAfter: number): string => {
    const [from, to] = [old, now].map((tokens) =>
      tokens
        .slice(start, tokens.length - nAfter)
        .join('')
        .trim(),
    );
    const text = from && to ? `${from} → ${to}` : `${to ? '+' : '−'} ${(to || from).replace(/^, |,$/, '')}`;
    return `${nameBefore(now, start)} ${text}`.trim();
  };
  if (old.length === now.length && differing.every((i) => isNumber(old[i]) && isNumber(now[i])))
    return differing.map((i) => change(i, now.length - i - 1));
  const start = differing[0] ?? now.length;
  let nAfter = 0;
  while (start + nAfter < Math.min(old.length, now.length) && old.at(-1 - nAfter) === now.at(-1 - nAfter)) nAfter++;
  return [change(start, nAfter)];
}

/** The parameter, variable or call that the token at `index` belongs to, or else the word before it. */
function nameBefore(tokens: readonly string[], index: number): string {
  if (tokens[index + 1]?.trim() === 'steps') return 'steps';
  let text = tokens.slice(0, index).join('').slice(-200);
  const closedCall = /\w*\([^()]*\)/g;
  while (text.search(closedCall) >= 0) text = text.replace(closedCall, '');
  return (/(\w+) ?[:=(][^:=(]*$/.exec(text) ?? /([a-z]\w*)\W*$/i.exec(text))?.[1] ?? '';
}
