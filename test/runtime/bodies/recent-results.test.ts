import assert from 'node:assert/strict';
import { createRecentResults } from '../../../runtime/bodies/recent-results.ts';

describe('recent results by arguments', () => {
  const [ring, line] = [{ name: 'ring' }, { name: 'line' }];
  const bound = (descriptor: object, n: number, label = 'part') => ({ descriptor, values: { n }, label });

  it('are computed once for equal arguments, and again for any difference', () => {
    const results = createRecentResults<number>();
    let count = 0;
    const resultFor = (values: Record<string, unknown>, other = 4): number => results(values, [other], () => ++count);
    const usual = () => ({ sizes: [1, 2], part: bound(ring, 3) });
    const changes = [
      { sizes: [1, 3] },
      { sizes: [1, 2, 3] },
      { part: bound(ring, 4) },
      { part: bound(line, 3) },
      { part: bound(ring, 3, 'other') },
      { more: 1 },
    ];
    for (const change of changes) {
      const known = resultFor(usual());
      assert.equal(resultFor(usual()), known);
      assert.notEqual(resultFor({ ...usual(), ...change }), known, JSON.stringify(change));
      assert.notEqual(resultFor(usual(), 5), known);
    }
  });
});
