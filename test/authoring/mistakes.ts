/** Plants one mistake in a valid text, and looks at its diagnostics and the first quick fix. */
import type { Random, Source } from './corpus.ts';
import type { Editor } from './editor.ts';
import type { Case } from './goals.ts';
import type { Token } from './tokens.ts';

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly by: string;
}

/** Returns no edit if the mistake cannot be made at the token. */
type Mistake = (token: Token, random: Random, text: string) => Edit | false | null;

const replace = ({ start, end }: Token, by: string): Edit => ({ start, end, by });
const without =
  (pattern: RegExp): Mistake =>
  (token) =>
    pattern.test(token.word) && replace(token, '');
const WRONG_UNITS: Readonly<Record<string, string>> = {
  'GB/s': 'GB',
  Gbps: 'Gb',
  MiB: 'Mib',
  KiB: 'KB',
  MB: 'mb',
  GB: 'G',
  GiB: 'GiB/s',
  ms: 'msec',
  s: 'sec',
  us: 'usec',
  ns: 'nS',
};

const typo =
  (roles: RegExp): Mistake =>
  (token, random) => {
    const { word } = token;
    if (!roles.test(token.role) || word.length < 4) return false;
    const i = random.pick([...Array(word.length - 2).keys()]) + 1;
    const typed =
      word.slice(0, i) +
      random.pick([word[i + 1], word[i + 1] + word[i], word[i] + word[i] + word[i + 1]]) +
      word.slice(i + 2);
    return typed !== word && replace(token, typed);
  };

const MISTAKES: Readonly<Record<string, Mistake>> = {
  'typo in a name': typo(/value|component|variable|function|assigned|type/),
  'typo in a parameter': typo(/parameter|axis in/),
  'typo in a keyword': typo(/keyword/),
  'missing comma': without(/^,$/),
  'missing colon': without(/^:$/),
  'missing ) or ]': without(/^[)\]]$/),
  'missing ( or [': without(/^[([]$/),
  'missing }': without(/^}$/),
  'missing {': without(/^{$/),
  'missing *': (token) => token.isInBody && token.word === '*' && replace(token, ''),
  'missing let, state or vary': without(/^(let|state|vary)$/),
  'missing joining keyword': (token) => /joining/.test(token.role) && replace(token, ''),
  'missing unit': (token) => token.role === 'unit' && replace(token, ''),
  'wrong unit': (token) =>
    token.role === 'unit' && token.word in WRONG_UNITS && replace(token, WRONG_UNITS[token.word]),
  'missing line': (token) =>
    token === token.statement &&
    /^(let|state|vary|train|allreduce|chunks)$/.test(token.word) && { ...replace(token, ''), end: token.last.end },
  'swapped arguments': (token, _, text) => {
    const match =
      token.word === '(' &&
      !token.isInBody &&
      /component/.test(token.before?.role ?? '') &&
      /^([^,():[]+), (\w+: )([^,()[]+)(?=[,)])/.exec(text.slice(token.end));
    return match && { start: token.end, end: token.end + match[0].length, by: `${match[3]}, ${match[2]}${match[1]}` };
  },
};

export async function mistakes(
  editor: Editor,
  sources: readonly Source[],
  random: Random,
  count: number,
): Promise<Case[]> {
  const planted = Object.entries(MISTAKES).flatMap(([group, make], _, all) => {
    const possible = sources.flatMap((source) =>
      source.tokens.flatMap((token) => {
        const edit = make(token, random, source.text);
        return edit ? [{ group, source, token, edit }] : [];
      }),
    );
    return random.sample(possible, count / all.length);
  });
  const cases: Case[] = [];
  for (const { group, source, token, edit } of planted.sort(
    (a, b) => sources.indexOf(a.source) - sources.indexOf(b.source),
  )) {
    const { uri, text, warnings } = source;
    const wrong = text.slice(0, edit.start) + edit.by + text.slice(edit.end);
    await editor.show(uri, wrong);
    const found = (await editor.diagnostics())
      .filter(({ severity, code }) => severity! <= 2 && !warnings.some((old) => old.code === code))
      .sort((a, b) => a.severity! - b.severity! || a.range.start.line - b.range.start.line);
    const [first] = found;
    // A missing closing bracket may be reported at its opening one.
    const places = /^[)\]}]$/.test(token.word) ? [edit, token.open.at(-1)!, token.before!] : [edit];
    const lines = places.map(({ start }) => editor.lineOf(start));
    const canRestore = first && !/missing line|swapped/.test(group);
    cases.push({
      group,
      description: `${wrong.split('\n')[lines[0]]} (was ${token.word}): ${found.map(({ message }) => message).join(' | ')}`,
      isReported: found.length > 0,
      hasOneMessage: found.length === 1,
      hasManyMessages: found.length >= 3,
      isOnLine: first && group !== 'missing line' ? lines.includes(first.range.start.line) : undefined,
      isRestored: canRestore ? (await editor.fixed(first))?.replace(/\s/g, '') === text.replace(/\s/g, '') : undefined,
    });
  }
  return cases;
}
