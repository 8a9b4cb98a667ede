import assert from 'node:assert/strict';
import { type CurveSource, createLiveCurve } from '../../../../runtime/training/loop/live-curve.ts';

describe('a live curve whose measurements are estimated to be expensive', () => {
  /** The sampled steps after 20 steps of 500 ms. `measureTime` is in ms. */
  function sampledSteps(measureTime: number): readonly number[] | undefined {
    let now = measureTime;
    const source: CurveSource = {
      measureCost: 10,
      recorded: () => ({ course: { steps: [0], values: { loss: [1] } } }),
      preview(step) {
        now += measureTime;
        return { steps: [step], values: { loss: [1] } };
      },
    };
    const curve = createLiveCurve(source, { now: () => now }, 0);
    for (let step = 0; step < 20; step++) {
      curve(step);
      now += 500;
    }
    return curve(20).course?.steps;
  }

  it('grows if the first measurement was quick', () => assert.deepEqual(sampledSteps(50), [0, 6, 12, 18]));

  it('has only the recorded samples if it was slow', () => assert.deepEqual(sampledSteps(1000), [0]));
});
