/** A repeated run is compared by its values, whichever version has written the records. */
import assert from 'node:assert/strict';
import type { SummaryRecord } from '../../../../runtime/api/run.ts';
import { compareRecords } from '../../../../runtime/host/runs/compare-records.ts';

const trace = { every: 2, steps: [0, 2], values: { loss: [4, 1], cost: [null, null] } };
const field = { label: 'loss', x: [0, 1], y: [0, 1], values: [[1, null]] } as const;
const original: SummaryRecord = {
  type: 'summary',
  experiment: 'e',
  point: 0,
  repeat: 0,
  id: '',
  axes: { rule: 'sgd(lr)', n: 2 },
  metrics: { loss: 1, cost: null },
  trace,
  field,
  particles: { rows: [[1, 2]] },
};

const SAME: Readonly<Record<string, Partial<SummaryRecord>>> = {
  'a new field of the trace': { trace: { ...trace, grid: { axis: 'wallClock', positions: [0], steps: [0] } } },
  'more samples and metrics': { trace: { every: 2, steps: [0, 1, 2], values: { added: [0, 0, 0], loss: [4, 2, 1] } } },
  'other labels': { axes: { rule: 'sgd(lr: 0.1)', n: 2 }, field: { ...field, label: 'Loss' } },
};

const DIFFERENT: Readonly<Record<string, Partial<SummaryRecord>>> = {
  'loss 1 → null': { metrics: { loss: null } },
  'loss 4 → 4.000000000000001 in step 0': { trace: { ...trace, values: { loss: [4.000000000000001, 1] } } },
  'loss 4 → undefined': { trace: { ...trace, values: {} } },
  'other values in the particles': { particles: { rows: [[1, 3]] } },
  'other values in the field': { field: { ...field, x: [0, 2] } },
  'no result': { axes: { rule: 'sgd(lr)', n: 3 } },
};

describe('the comparison of a repeated run', () => {
  for (const [name, change] of Object.entries(SAME))
    it(`ignores ${name}`, () => assert.equal(compareRecords([original], [{ ...original, ...change }])?.isSame, true));

  for (const [difference, change] of Object.entries(DIFFERENT)) {
    it(`reports ${difference}`, () => {
      const verdict = compareRecords([original], [{ ...original, ...change }]);
      assert.equal(verdict?.isSame, false);
      assert.ok(verdict.text.includes(difference), verdict.text);
    });
  }
});
