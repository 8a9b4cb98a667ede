import assert from 'node:assert/strict';
import { bySize } from '../../../size.ts';
import { plantedCases, SPEEDS } from './planted.ts';

describe('planted bottlenecks', () => {
  it('are named without other cables in at least 95 of 100 cases, with at most 16 simulations', () => {
    const count = bySize({ reduced: 4, complete: 20, exhaustive: 400 });
    const found = SPEEDS.flatMap((speeds) => plantedCases(speeds, count, 2024));
    const wrong = found.filter(({ isRight }) => !isRight);
    assert.ok(wrong.length <= 0.05 * found.length, wrong.map(({ description }) => description).join('\n'));
    assert.ok(found.every(({ nSimulations }) => nSimulations <= 16));
  });
});
