import assert from 'node:assert/strict';
import { inverse, Matrix } from 'ml-matrix';
import { memoryOfKernels, plainMemory } from '../../../runtime/base/vector/load-kernels.ts';
import { createWorkspace } from '../../../runtime/base/vector/workspace.ts';
import { fit } from '../../../runtime/search/gaussian-process.ts';
import { randomNumbers } from '../../../runtime/search/random-numbers.ts';
import type { Place } from '../../../runtime/search/space.ts';

const CHOICES = [false, true, false];
const matern = (distance: number): number => (1 + distance + distance ** 2 / 3) * Math.exp(-distance);

/** The formulas of the book, with an inverse matrix. */
function predicted(places: readonly Place[], scores: readonly number[], parameters: readonly number[], at: Place) {
  const share = parameters.length > 4 ? 1 / (1 + Math.exp(-parameters[4])) : 0;
  const correlation = (a: Place, b: Place): number => {
    const distances = a.map((v, i) => (CHOICES[i] ? Number(v !== b[i]) : Math.abs(v - b[i])));
    const scaled = distances.map((distance, i) => distance * Math.sqrt(5) * Math.exp(-parameters[i]));
    return (
      (share * scaled.reduce((sum, one) => sum + matern(one), 0)) / 3 + (1 - share) * matern(Math.hypot(...scaled))
    );
  };
  const noise = Matrix.eye(places.length).mul(Math.exp(parameters[3]));
  const inverted = inverse(noise.add(places.map((a) => places.map((b) => correlation(a, b)))));
  const form = (a: readonly number[], b: readonly number[]): number =>
    Matrix.rowVector(a).mmul(inverted).mmul(Matrix.columnVector(b)).get(0, 0);
  const own = places.map((place) => correlation(at, place));
  const variance = (form(scores, scores) + 1) / (places.length + 1);
  return { mean: form(own, scores), deviation: Math.sqrt(variance * (1 - form(own, own))) };
}

describe('the model of a search', () => {
  it('has the same digits with and without SIMD, whatever the workspace contained before', () => {
    assert.ok(memoryOfKernels().kernels);
    for (let n = 2; n <= 21; n++) {
      const [inSimd, plain] = [memoryOfKernels(), plainMemory()].map((memory) => {
        createWorkspace({ all: 7_000 }, Float64Array, () => memory)().all.fill(Number.NaN);
        const random = randomNumbers(1, n);
        const place = (): Place => [random(), Math.floor(3 * random()) / 3, random()];
        const [places, pending] = [n, n % 3].map((length) => Array.from({ length }, place));
        const scores = places.map(([a, b, c]) => Math.sin(4 * a) + b - c);
        // The short length puts some places beyond the table of exponentials.
        const shape = { typicalLength: n % 5 === 0 ? 0.02 : 0.5, isSum: n % 4 < 2 };
        const model = fit({ places, scores, pending, choices: CHOICES, ...shape }, random, { nSteps: 10 }, memory);
        return [model.parameters, [place(), place(), places[0]].map(model.predict).flatMap(Object.values)].flat();
      });
      assert.ok(inSimd.every(Number.isFinite));
      assert.deepEqual(inSimd, plain);
    }
  });

  for (const [isSum, n] of [
    [false, 8],
    [true, 11],
  ] as const) {
    it(`predicts what the formulas give, ${isSum ? 'with' : 'without'} a sum over the axes`, () => {
      const random = randomNumbers(0, n);
      const place = (): Place => [random(), Math.floor(3 * random()) / 3, random()];
      const places = Array.from({ length: n }, place);
      const scores = places.map(([a, b, c]) => Math.sin(4 * a) + b - c);
      const pending = [place(), place()];
      const model = fit({ places, scores, choices: CHOICES, typicalLength: 0.5, isSum, pending }, random);
      const assumed = pending.map((one) => predicted(places, scores, model.parameters, one).mean);
      for (const at of [place(), place(), places[0], pending[1]]) {
        const expected = predicted([...places, ...pending], [...scores, ...assumed], model.parameters, at);
        const { mean, deviation } = model.predict(at);
        assert.ok(Math.abs(mean - expected.mean) < 1e-8, `${mean}, expected ${expected.mean}`);
        assert.ok(Math.abs(deviation - expected.deviation) < 1e-8, `${deviation}, expected ${expected.deviation}`);
      }
    });
  }
});
