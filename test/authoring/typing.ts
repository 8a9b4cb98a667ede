/** Completion, signature help and hover while a valid text is typed again, and whether accepted items are valid. */
import type { CompletionItem, Hover, SignatureHelp, TextEdit } from 'vscode-languageserver';
import type { Random, Source } from './corpus.ts';
import { type Editor, isError } from './editor.ts';
import type { Case } from './goals.ts';
import { CLOSER, type Token } from './tokens.ts';

export interface Place extends Source {
  readonly token: Token;
}

export const placesIn = (sources: readonly Source[]): Place[] =>
  sources.flatMap((source) =>
    source.tokens.filter(({ role }) => role && role !== 'new name').map((token) => ({ ...source, token })),
  );

/** A third of them are in bodies. */
export const samplePlaces = (places: readonly Place[], random: Random, count: number): Place[] =>
  [false, true].flatMap((isInBody) =>
    random.sample(
      places.filter(({ token }) => token.isInBody === isInBody),
      Math.round((count * (isInBody ? 1 : 2)) / 3),
    ),
  );

/** Each word is typed twice: with the later lines of its text, and without them. The editor has closed all brackets. */
export async function typing(editor: Editor, places: readonly Place[]): Promise<Case[]> {
  const cases: Case[] = [];
  for (const { uri, text, token } of places) {
    await editor.show(uri, text);
    const hasHover = Boolean((await editor.at<Hover>('hover', token.start))?.contents);
    cases.push({ group: token.role, description: `${lineUpTo(text, token.start)}‸${token.word}`, hasHover });
  }
  for (const place of places) {
    const { uri, text, token } = place;
    const line = lineUpTo(text, token.start);
    for (const hasLaterLines of [true, false]) {
      if (isUndeclared(place, hasLaterLines)) continue;
      await editor.show(uri, text.slice(0, token.start) + restAfter(place, hasLaterLines));
      const items = await editor.completion(token.start);
      const [afterOne, afterTwo] = [1, 2].map((n) => shown(items, line + token.word.slice(0, n)).map(wordOf));
      const help = token.open.some(isCall) ? await editor.at<SignatureHelp>('signatureHelp', token.start) : undefined;
      cases.push({
        group: token.role,
        description: `${line}‸${token.word}: ${afterOne.slice(0, 3).join(', ')}`,
        isOffered: afterOne.includes(token.word),
        isFirstAfterOne: afterOne[0] === token.word,
        isFirstAfterTwo: afterTwo[0] === token.word,
        hasSignature: help === undefined ? undefined : Boolean(help?.signatures.length),
      });
    }
  }
  return cases;
}

/** Replaces a value by one of the first ten items. Items that leave a gap to fill are skipped. */
export async function precision(
  editor: Editor,
  sources: readonly Source[],
  random: Random,
  count: number,
): Promise<Case[]> {
  const cases: Case[] = [];
  const values = placesIn(sources).filter(
    ({ token }) => /value|component|variable/.test(token.role) && token.after?.word !== '[',
  );
  for (const { uri, text, token } of samplePlaces(values, random, count)) {
    const head = text.slice(0, token.start);
    const tail = text.slice((token.after?.word === '(' ? token.after.closer! : token).end);
    const line = lineUpTo(text, token.start);
    await editor.show(uri, head + tail);
    const snippets = shown(await editor.completion(token.start), line)
      .slice(0, 10)
      .map(({ textEdit }) => textEdit!.newText);
    const snippet = random.pick(snippets.filter((one) => !/\$\d|(\w+): \$\{\d:\1\}/.test(one)));
    if (!snippet) continue;
    const inserted = snippet.replace(/\$\{\d+:([^}]*)\}/g, '$1');
    await editor.show(uri, head + inserted + tail);
    const error = (await editor.diagnostics())
      .filter(isError)
      .find(({ range }) => range.start.line === editor.lineOf(token.start));
    cases.push({
      group: token.role,
      description: `${line}‸${inserted}: ${error?.message}`,
      givesError: error !== undefined,
    });
  }
  return cases;
}

function restAfter({ text, token: { open, statement } }: Place, hasLaterLines: boolean): string {
  const unclosed = open.filter(({ word }) => word !== '{' || !hasLaterLines).reverse();
  const closers = unclosed.map(({ word }) => (word === '{' ? '\n}' : CLOSER[word])).join('');
  return closers + (hasLaterLines ? text.slice((statement.last.closer ?? statement.last).end) : '\n');
}

/** Nothing can offer a name whose declaration is in the text that is still missing. */
function isUndeclared({ token, tokens }: Place, hasLaterLines: boolean): boolean {
  if (/parameter|keyword|unit|type/.test(token.role)) return false;
  const visible = tokens
    .filter(({ role, word }) => role === 'new name' && word === token.word)
    .filter(({ declaration, open }) => declaration === token.declaration || open.length === 0);
  const later = visible.filter(({ start }) => start > token.start);
  if (later.some(({ statement }) => statement === token.statement)) return true;
  return !hasLaterLines && later.length > 0 && later.length === visible.length;
}

/** Close to the order of VS Code for one or two letters: prefixes in the same case, then in any case, each by `sortText`. */
function shown(items: readonly CompletionItem[], line: string): CompletionItem[] {
  const typed = items[0] ? line.slice((items[0].textEdit as TextEdit).range.start.character) : '';
  const scoreOf = ({ label, filterText = label }: CompletionItem): number =>
    filterText.startsWith(typed) ? 2 : Number(filterText.toLowerCase().startsWith(typed.toLowerCase()));
  const keyOf = ({ label, sortText = label }: CompletionItem): string => sortText.toLowerCase();
  return items.filter(scoreOf).sort((a, b) => scoreOf(b) - scoreOf(a) || (keyOf(a) < keyOf(b) ? -1 : 1));
}

const isCall = ({ word, before }: Token): boolean => word === '(' && !/^$|keyword|new name/.test(before?.role ?? '');
const wordOf = ({ label }: CompletionItem): string => /^(?:[\d._]+ )?([\w/µ]*)/.exec(label)![1];
const lineUpTo = (text: string, offset: number): string => text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
