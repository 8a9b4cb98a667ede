/** Fixes that are offered, but not applied automatically. */
import assert from 'node:assert/strict';
import { inFolder } from '../../cli/call-cli.ts';
import { offeredFor } from '../editor/offered-fixes.ts';
import { afterFixAll } from './fix-all.ts';

describe('a suggestion', () => {
  for (const [written, ...meant] of [
    ['7 % (2 + 1)', '7 mod (2 + 1)', '7 % * (2 + 1)'],
    ['math.log(8, 2)', 'log(8) / log(2)'],
    ['1 / math.log(8, 2)', '1 / (log(8) / log(2))'],
  ]) {
    it(`replaces \`${written}\``, async () => {
      const file = (value: string): string => `let v = ${value}\n`;
      const offered = (await offeredFor(file(written))).map(({ after }) => after);
      assert.deepEqual(offered, meant.map(file));
      assert.equal(await afterFixAll(file(written)), file(written));
    });
  }

  it('is reported instead of a safe fix that a syntax error blocks', () =>
    inFolder({ 'a.syncline': 'fn f(t) { return math.cos(t) }\nlet b = True\n' }, async ({ call }) => {
      const { stdout, stderr } = await call(['check']);
      assert.match(stdout, /write `cos\(t\)`; correct the syntax error in this line first/);
      assert.match(stderr, /1 fixable/);
      const fixed = await call(['check', '--fix']);
      assert.match(fixed.stderr, /1 fixed/);
      assert.doesNotMatch(fixed.stdout, /safe fix/);
    }));
});
