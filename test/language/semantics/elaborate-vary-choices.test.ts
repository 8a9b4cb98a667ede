import assert from 'node:assert/strict';
import { analyze } from '../marks.ts';

describe('choices of a search that read an axis without values', () => {
  for (const line of ['search rate = 0.1 .. unknown', 'search rate']) {
    it(`are no internal fault beside \`${line}\``, async () => {
      const { issues, planned } = await analyze(`experiment e {
  train quadratic(dimension: 2) with rule for 10 steps
  search rule = [sgd(lr: rate), momentum(lr: rate)]
  ${line}
  minimize loss within 4 runs
}`);
      assert.equal(planned, undefined);
      assert.deepEqual(
        issues.filter(({ code }) => code === 'check/fault'),
        [],
      );
      assert.ok(
        issues.some(({ place }) => place.startLine === 3),
        'an error in the line of `rate`',
      );
    });
  }
});
