import assert from 'node:assert/strict';
import { analyze } from './marks.ts';

const syntaxError = async (text: string): Promise<string | undefined> =>
  (await analyze(text)).issues.find(({ code }) => code === 'syntax')?.message;

describe('what is expected', () => {
  const cases: Readonly<Record<string, string>> = {
    '12': 'expected a declaration, such as `experiment`, `topology` or `optimizer`, found `12`',
    'experiment e {\n12 13\n}': 'expected a line of an experiment, such as `vary`, `chart` or `expect`, found `12`',
    'optimizer o {\n12 13\n}': 'expected a statement, such as an assignment, `let` or `for`, found `12`',
    'let = 3': 'expected a name, found `=`',
    'let a 3': 'expected `=` between `a` and `3`',
    'let a = ': 'expected an expression, found the end of the file',
    'let a = [1, 2': 'expected `]`, found the end of the file',
    'experiment e "a" "b" {}': 'unexpected `"b"` after `"a"`',
    'experiment e { vary = 3 }': 'expected a name or a tuple of names, found `=`',
    'experiment e { chart (x: 3) }': 'expected a name, found `(`',
  };
  for (const [text, expected] of Object.entries(cases)) {
    it(`${text}: ${expected}`, async () => assert.equal(await syntaxError(text), expected));
  }
});
