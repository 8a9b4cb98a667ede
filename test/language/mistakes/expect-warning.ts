/** The errors and warnings of a one-off text, for tables of cases. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { sample } from '../../size.ts';
import { analyze, fullText } from '../marks.ts';

/** Each is a line `code at marked text: message; hint`. `library` is the text of every imported file. */
async function warningsIn(text: string, library?: string): Promise<string> {
  const { issues } = await (library
    ? createAnalyzer(builtinCatalog, async () => library)(text, 'memory:/main.syncline')
    : analyze(text));
  const lines = text.split('\n');
  const described = issues
    // The cases of a table share their declarations, and each uses only some.
    .filter(({ severity, code }) => severity !== 'info' && code !== 'name/unused')
    .map((issue) => {
      const { startLine, startCharacter, endCharacter } = issue.place;
      return `${issue.code} at ${lines[startLine].slice(startCharacter, endCharacter)}: ${fullText(issue)}`;
    });
  return described.join('\n');
}

/** Asserts that the text has one warning, which contains `expected`; or none, if that is empty. */
export async function expectWarning(text: string, expected: string, library?: string): Promise<void> {
  const found = await warningsIn(text, library);
  const fits = expected === '' ? found === '' : found.includes(expected) && !found.includes('\n');
  assert.ok(fits, `expected "${expected}", found "${found}"`);
}

/** A test for each text, with the expectation of `expectWarning`. */
export function itWarns(
  cases: readonly (readonly [text: string, expected: string])[],
  complete: (text: string) => string,
): void {
  for (const [text, expected] of sample(cases, 4)) {
    it(`${expected ? 'marks' : 'accepts'} ${text.replace(/\s+/g, ' ')}`, () => expectWarning(complete(text), expected));
  }
}
