import assert from 'node:assert/strict';
import { colourScale } from '../../../../runtime/charts/drawing/colour-scale.ts';

const linear = { label: 'loss', unit: '', scale: 'linear' } as const;
const log = { ...linear, scale: 'log' } as const;

describe('colour scale', () => {
  it('is linear from the smallest to the largest value', () => {
    const scale = colourScale({
      value: linear,
      cells: [
        [2, null],
        [4, 6],
      ],
    });
    assert.deepEqual([2, 4, 6].map(scale.share), [0, 0.5, 1]);
  });

  it('is logarithmic on a logarithmic axis', () => {
    const scale = colourScale({ value: log, cells: [[0.001, 0.01, 0.1]] });
    assert.ok(Math.abs(scale.share(0.01)! - 0.5) < 1e-12);
  });

  it('has no colour for missing values, or for negative ones on a logarithmic axis', () => {
    const withZero = { cells: [[-1, 0, 1, 10]] };
    assert.equal(colourScale({ value: linear, cells: [[null, 1]] }).share(null), undefined);
    assert.equal(colourScale({ value: log, ...withZero }).share(-1), undefined);
    assert.equal(colourScale({ value: log, ...withZero }).share(0), 0);
    assert.equal(colourScale({ value: log, ...withZero }).hasGaps, true);
    assert.equal(colourScale({ value: linear, ...withZero }).hasGaps, false);
  });

  it('has a single value in the middle, with a label', () => {
    const scale = colourScale({ value: linear, cells: [[3, 3]] });
    assert.equal(scale.share(3), 0.5);
    assert.deepEqual(scale.ticks(5), [{ share: 0.5, label: '3' }]);
  });

  it('has round ticks, in the unit that its title names', () => {
    const scale = colourScale({ value: { label: 'time', unit: 's', scale: 'linear' }, cells: [[0, 1e-6, 4e-6]] });
    assert.equal(scale.title, 'time [µs]');
    assert.deepEqual(
      scale.ticks(5).map(({ label }) => label),
      ['0', '1', '2', '3', '4'],
    );
  });

  it('has units at its ticks on a logarithmic axis', () => {
    const scale = colourScale({ value: { label: 'time', unit: 's', scale: 'log' }, cells: [[1e-6, 1e-3]] });
    assert.deepEqual(
      scale.ticks(4).map(({ label }) => label),
      ['1 µs', '10 µs', '100 µs', '1 ms'],
    );
  });

  it('has round ticks in a narrow logarithmic range', () => {
    const scale = colourScale({ value: log, cells: [[0.0301, 0.0304]] });
    assert.deepEqual(
      scale.ticks(4).map(({ label }) => label),
      ['0.0301', '0.0302', '0.0303', '0.0304'],
    );
  });

  it('has no ticks without values', () => {
    assert.deepEqual(colourScale({ value: linear, cells: [[null]] }).ticks(5), []);
  });
});
