import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

const CASES: readonly (readonly [lines: string, comment: string | undefined])[] = [
  ['// It is\r\n// small.\r\nexpect loss < 1', 'It is small.'],
  ['// Above.\nexpect loss < 2 // Beside.', 'Beside.'],
  ['expect loss < 3', undefined],
  ['/**\n * A block.\n */\nexpect loss < 4', 'A block.'],
  ['// A heading.\n\nexpect loss < 5', undefined],
  ['// Kept.\n// allow unit/bits-or-bytes\nexpect loss < 6', 'Kept.'],
  ['// Disabled.\n// expect loss < 0\nexpect loss < 7', undefined],
];

describe('the comment of a claim', () => {
  it('is the prose beside or above it, and is not part of the plan', async () => {
    const claims = CASES.map(([lines]) => lines).join('\n');
    const text = `experiment e {\ntrain quadratic([1]) with sgd(0.1) for 2 steps\n${claims}\n}`;
    const { planned } = await createAnalyzer(builtinCatalog)(text, 'memory:/claims.syncline');
    assert.deepEqual(
      planned?.places.experiments[0].claims.map(({ comment }) => comment),
      CASES.map(([, comment]) => comment),
    );
    assert.doesNotMatch(JSON.stringify(planned?.plan), /Beside/);
  });
});
