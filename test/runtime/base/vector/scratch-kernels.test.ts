/** The kernels that work on copies of ordinary arrays give the bits of plain loops. */
import assert from 'node:assert/strict';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { tryColumnMeans, trySquaredDistances } from '../../../../runtime/base/vector/aggregation.ts';
import { crossEntropyLosses, crossEntropyPlainLosses } from '../../../../runtime/base/vector/cross-entropy-rows.ts';
import { compileElementwise } from '../../../../runtime/base/vector/elementwise.ts';
import { tryTopMagnitudes } from '../../../../runtime/base/vector/top-magnitudes.ts';
import { createWorkspace } from '../../../../runtime/base/vector/workspace.ts';
import { applied, type Formula } from '../../../../runtime/bodies/methods/loops/formula.ts';
import { plainLoop } from '../../../../runtime/bodies/methods/loops/plain-loop.ts';
import { crossEntropy } from '../../../../runtime/training/methods/data/cross-entropy.ts';
import { createTrimmedMeans } from '../../../../runtime/training/methods/workers/column-medians.ts';
import { SEED } from '../../../seeded.ts';
import { cases } from '../../../size.ts';

const TIES = [0, -0, 1, -1, 5e-324];
const SPECIAL = [...TIES, Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];

function inputsOf(purpose: string) {
  const random = createStream(SEED, 0, purpose);
  const pick = <T>(items: readonly T[]): T => items[random.integer(items.length)];
  const numbers = (n: number, special = TIES): Float64Array =>
    new Float64Array(n).map(() => (random.uniform() < 0.2 ? pick(special) : 4 * random.uniform() - 2));
  return { random, pick, numbers };
}

const sum = (values: Float64Array): number => values.reduce((total, value) => total + value, 0);

describe('kernels on copies', () => {
  it('compute formulas with shared parts, also in place', () => {
    const { pick, numbers } = inputsOf('formulas');
    for (let trial = 0; trial < cases(400); trial++) {
      const parts: Formula[] = [{ vector: 0 }, { vector: 0 }, { vector: 1 }, { number: 0 }, { number: 1 }];
      for (let k = 0; k < 3; k++) {
        parts.push(applied(pick(['square', 'sqrt', 'abs', 'negated']), pick(parts)));
        parts.push(applied(pick(['+', '-', '*', '/', 'min', 'max', 'chainRule']), pick(parts), pick(parts.slice(-3))));
      }
      const n = pick([128, 131, 650, 2051]);
      const vectors = [numbers(n, SPECIAL), numbers(n, SPECIAL)];
      const scalars = numbers(2);
      const expected = new Float64Array(n);
      plainLoop(parts.at(-1)!)(expected, vectors, scalars);
      assert.ok(compileElementwise(parts.at(-1)!)?.(vectors[0], vectors, scalars));
      assert.deepEqual([...vectors[0]], [...expected]);
    }
  });

  it('aggregate rows, also in several strips', () => {
    const { numbers } = inputsOf('rows');
    for (const [nRows, n] of [
      [3, 5501],
      [20, 65],
      [120, 3],
      [256, 9],
    ]) {
      const rows = numbers(nRows * n);
      const column = (j: number) => new Float64Array(nRows).map((_, row) => rows[row * n + j]);
      const out = new Float64Array(n);
      assert.ok(tryColumnMeans(rows, nRows, out));
      assert.deepEqual(
        out,
        out.map((_, j) => sum(column(j)) / nRows),
      );
      createTrimmedMeans(nRows, 1)(rows, out);
      assert.deepEqual(
        out,
        out.map((_, j) => sum(column(j).sort().subarray(1, -1)) / (nRows - 2)),
      );
      const squared = new Float64Array(nRows * nRows);
      const distance = (a: number, b: number) =>
        sum(out.map((_, j) => rows[a * n + j] - rows[b * n + j]).map((d) => d * d));
      assert.equal(trySquaredDistances(rows, nRows, squared), nRows <= 120);
      if (nRows <= 120)
        assert.deepEqual(
          squared,
          squared.map((_, k) => distance(Math.floor(k / nRows), k % nRows)),
        );
    }
  });

  it('select the largest magnitudes, and the first of equal ones', () => {
    const { random, pick, numbers } = inputsOf('top');
    for (let trial = 0; trial < cases(300); trial++) {
      const values = numbers(trial === 0 ? 14_000 : 32 + random.integer(300)).map(pick([Number, Math.round]));
      const indices = new Int32Array(pick([1, 6, 1 + random.integer(values.length), values.length]));
      const order = [...values.keys()].sort((a, b) => Math.abs(values[b]) - Math.abs(values[a]));
      assert.ok(tryTopMagnitudes(values, indices));
      assert.deepEqual(indices, Int32Array.from(order.slice(0, indices.length)).sort());
    }
    assert.ok(!tryTopMagnitudes(numbers(99).fill(Number.NaN, 7, 8), new Int32Array(3)));
  });

  it('compute cross-entropies and count correct predictions', () => {
    const { random, numbers } = inputsOf('losses');
    for (const type of [Float32Array, Float64Array]) {
      for (const [nRows, n, special] of [
        [400, 3, SPECIAL],
        [40, 10, TIES],
        [2, 1101, TIES],
      ] as const) {
        const rows = {
          ...createWorkspace({ scores: nRows * n, labels: nRows }, type as Float64ArrayConstructor)(),
          nRows,
          n,
        };
        rows.scores.set(numbers(nRows * n, special));
        rows.labels.set(rows.labels.map(() => random.integer(n)));
        const found = new Float64Array(nRows);
        const plain = new Float64Array(nRows);
        assert.equal(crossEntropyLosses(rows, found), crossEntropyPlainLosses(rows, plain));
        assert.deepEqual([...found], [...plain]);
        const scores = Float64Array.from(rows.scores);
        for (const [k, loss] of found.entries()) {
          const expected = crossEntropy(scores, rows.labels[k], k * n, n);
          assert.ok(Object.is(loss, expected) || Math.abs(loss - expected) < 1e-14);
        }
      }
    }
  });
});
