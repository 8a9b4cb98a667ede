/** The limits of recursion, statements and lists are the same in every place that calls a function. */

import assert from 'node:assert/strict';
import { analyze } from '../../marks.ts';
import { reportsOfText } from './reports-of-text.ts';

const DEPTH = `
fn depth(k: count) = if k < 1 then 0 else 1 + depth(k - 1)
fn levels(k: count) {
  if k > 0 { return 1 + levels(k - 1) }
  return 0
}`;

const TRAIN = 'train quadratic([1]) with sgd(0.1) for 1 steps';

const SQUARES = [
  'let rows = [row for i in 0 ..< k]',
  'let rows = [row]\n for i in 1 ..< k { rows = rows + [row] }',
  'let rows = [[0] for i in 0 ..< k]\n for i in 0 ..< k { rows[i] = row }',
].map((lines) => `fn square(k: count) { let row = [0 for i in 0 ..< k]\n ${lines}\n return length(rows) }`);

async function failedClaim(declarations: string, claim: string): Promise<string> {
  const [{ expectations }] = await reportsOfText(`${declarations}\nexperiment e { ${TRAIN}\n expect ${claim} }`, {
    mayFail: true,
  });
  assert.equal(expectations[0].passed, false);
  return JSON.stringify(expectations[0]);
}

describe('the limits of a function', () => {
  it('allow 1,000 levels in constants, bodies, columns and claims', async () => {
    const [{ rows }] = await reportsOfText(`${DEPTH}
      let before = depth(1000) + levels(1000)
      optimizer own { x = x - (depth(1000 + step) + levels(1000 + step)) / before * gradient }
      experiment e {
        train quadratic([1]) with own for 1 steps
        let counted = depth(1000 * steps)
        expect levels(1000 * steps) == 1000
      }`);
    assert.deepEqual([rows[0].counted, rows[0].loss], [1000, 0]);
    assert.match(await failedClaim(DEPTH, 'depth(1001 * steps) > 0'), /in `depth`: the recursion is too deep/);
  });

  it('allow millions of statements in a column', async () => {
    const [{ rows }] = await reportsOfText(`
      fn total(k: count) {
        let found = 0
        while found < k { found = found + 1 }
        return found
      }
      experiment e { ${TRAIN}
        let inReport = total(4_000_000 * steps)
        let inRun = total(4_000_000)
      }`);
    assert.deepEqual([rows[0].inReport, rows[0].inRun], [4e6, 4e6]);
  });

  for (const [i, square] of SQUARES.entries()) {
    it(`refuse a large matrix before the run (${i})`, async () => {
      const { issues } = await analyze(`${square}\nlet small = square(500)\nlet large = square(50_000)`);
      assert.deepEqual(
        issues.map(({ code }) => code),
        ['fn/too-slow'],
      );
    });
  }

  it('refuse a large matrix in a report', async () => {
    assert.match(await failedClaim(SQUARES[0], 'square(50_000 * steps) > 0'), /in `square`: expected lists of at most/);
  });
});
