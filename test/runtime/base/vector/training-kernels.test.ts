/** The kernels for whole steps of training runs give the bits of their plain loops. */
import assert from 'node:assert/strict';
import { exponentialOf } from '../../../../runtime/base/random/random-exponential.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { addDiagonalProduct } from '../../../../runtime/base/vector/add-diagonal-product.ts';
import { crossEntropyPlainRows } from '../../../../runtime/base/vector/cross-entropy-rows.ts';
import { plainRowPair } from '../../../../runtime/base/vector/leading-eigenvectors.ts';
import { memoryOfKernels } from '../../../../runtime/base/vector/load-kernels.ts';
import { arenaOf, integersIn, residentArrays, viewOf } from '../../../../runtime/base/vector/resident.ts';
import { createSparseLinearGradient } from '../../../../runtime/base/vector/sparse-linear.ts';
import { createWorkspace } from '../../../../runtime/base/vector/workspace.ts';
import { createAffineMaps, writeScaled } from '../../../../runtime/plugins/problems/softmax-regression/affine-maps.ts';
import { staysBounded } from '../../../../runtime/training/methods/bounded.ts';
import { meanOfColumns } from '../../../../runtime/training/methods/columns.ts';
import { createAcceleratedGossip } from '../../../../runtime/training/methods/gossip/accelerated-gossip.ts';
import { createEdgeClock, EVENTS_AHEAD } from '../../../../runtime/training/methods/gossip/edge-clock.ts';
import { createGraph } from '../../../../runtime/training/methods/gossip/graph-of.ts';
import { createMixer } from '../../../../runtime/training/methods/gossip/mixer.ts';
import { metropolisMixing, mix } from '../../../../runtime/training/methods/gossip/mixing.ts';

const random = createStream(1, 0, 'kernels');
const normals = (length: number): Float64Array => Float64Array.from({ length }, random.normal);

describe('the kernels of training runs', () => {
  it('step and average with neighbours, for any degree and dimension', () => {
    const edges = [1, 2, 3, 4, 5].map((v): [number, number] => [0, v]);
    const mixing = metropolisMixing(createGraph(7, [...edges, [1, 2], [2, 3], [5, 6]]));
    for (const dimension of [3, 8, 17, 35, 100]) {
      const [x, gradients, expected] = [0, 1, 2].map(() => normals(7 * dimension));
      const stepped = x.map((value, i) => value - 0.3 * gradients[i]);
      mix(mixing, stepped, expected, dimension);
      const mixer = createMixer(mixing, dimension);
      mixer.x.set(x);
      mixer.input.set(gradients);
      mixer.descend(0.3);
      mixer.mix();
      assert.deepEqual(mixer.x, expected);
    }
  });

  it('compute the gradient of a linear model', () => {
    for (const [nFeatures, nOutputs, n] of [
      [49, 10, 32],
      [70, 3, 7],
      [30, 9, 200],
    ]) {
      const [weights, features] = [normals((nFeatures + 1) * nOutputs), normals(20 * nFeatures)];
      const rows = Int32Array.from({ length: n }, () => random.integer(20));
      const labels = Float64Array.from(rows, () => random.integer(nOutputs));
      const [scores, found, expected] = [n * nOutputs, weights.length, weights.length].map(normals);
      const affine = createAffineMaps(nFeatures, nOutputs);
      affine.score(weights, features, rows, n, scores);
      crossEntropyPlainRows({ scores, labels, nRows: n, n: nOutputs }, scores, 1);
      writeScaled(weights, 0.01, expected);
      affine.addMean(scores, features, rows, n, expected);
      affine.writeCrossEntropy(weights, 0.01, { features, rows, labels }, n, found);
      assert.deepEqual(found, expected);
    }
  });

  it('skip the zeros of sparse samples, and keep the signs of zero gradients', () => {
    for (const nOutputs of [2, 3, 5, 8, 10, 11, 23]) {
      const features = normals(20 * 101).map((value) => Math.max(0, value - 0.7));
      const sparse = createSparseLinearGradient(features, 101, nOutputs, 9)!;
      for (const [n, decay, scale] of [
        [1, 0, 1],
        [2, 0, 1e4],
        [9, 0, 1],
        [9, 0.01, 1],
      ]) {
        const weights = normals(102 * nOutputs).map((value) => scale * value);
        const rows = Int32Array.from({ length: n }, () => random.integer(20));
        const samples = { features, rows, labels: Float64Array.from(rows, () => random.integer(nOutputs)) };
        const [found, expected] = [weights.length, weights.length].map(normals);
        // The first epochs are dense.
        createAffineMaps(101, nOutputs).writeCrossEntropy(weights, decay, samples, n, expected);
        assert.ok(sparse(weights, samples, n, { decay, times: 1, over: n }, found));
        assert.deepEqual(found, expected);
        weights[5] = Number.POSITIVE_INFINITY;
        assert.ok(!sparse(weights, samples, n, { decay, times: 1, over: n }, found));
      }
    }
    for (const value of [-1, -0, Number.NaN, Number.POSITIVE_INFINITY]) {
      assert.equal(createSparseLinearGradient(Float64Array.of(0, 0, 0, value), 2, 2, 1), undefined);
    }
  });

  it('draw the times and edges of events, also from rare words', () => {
    const ends = Int32Array.from({ length: 14 }, (_, i) => i);
    // The first word of the block gives a time at the limits of the approximation; the last one belongs to no edge.
    for (const [at, word] of [
      [0, 12345678],
      [0, 0],
      [0, -1],
      [0, -3000],
      [0, 2 ** 31],
      [0, 0x4afb0ccc],
      [767, -1],
    ]) {
      const words = new Int32Array(3 * EVENTS_AHEAD);
      random.fillWords(words);
      words[at] = word;
      const stream = { ...random, fillWords: (out: Int32Array) => out.set(words.subarray(0, out.length)) };
      const { times, edges, workers } = createEdgeClock(new Float64Array(7).fill(1 / 7), ends, stream).next(
        EVENTS_AHEAD,
      );
      words[at] = words[0];
      for (let k = 0, now = 0; k < EVENTS_AHEAD; k++) {
        now += exponentialOf(words[3 * k], words[3 * k + 1]);
        const edge = Math.floor((words[3 * k + 2] >>> 0) / Math.floor(2 ** 32 / 7));
        assert.deepEqual([times[k], edges[k], workers[2 * k], workers[2 * k + 1]], [now, edge, 2 * edge, 2 * edge + 1]);
      }
    }
  });

  it('gossip on blocks of events as on single ones', () => {
    const ends = Int32Array.of(0, 1, 1, 2, 2, 3, 3, 4);
    for (const [dimension, decay] of [
      [1, -1e-3],
      [3, -0.2],
      [2, -1e-8],
    ]) {
      const start = normals(5 * dimension);
      const [expected, found] = [1, 37].map((most) => {
        const clock = createEdgeClock(Float64Array.of(0.1, 0.2, 0.3, 0.4), ends, createStream(1, 0, 'clock'));
        const gossip = createAcceleratedGossip(start, dimension, { decay, gain: 0.8 });
        for (let done = 0; done < EVENTS_AHEAD; done += most) gossip.average(clock.next(most));
        return gossip.state;
      });
      assert.deepEqual(found, expected);
    }
  });

  it('average the rows of workers', () => {
    const [rows, found] = [normals(5 * 301), normals(301)];
    meanOfColumns(rows, 5, found);
    assert.deepEqual(
      found,
      found.map((_, i) => [0, 1, 2, 3, 4].reduce((sum, k) => sum + rows[301 * k + i], 0) / 5),
    );
  });

  it('update a pair of rows of a symmetric matrix', () => {
    const arrays = createWorkspace({ lower: 78, u: 12, q: 12, v: 12, p: 12 })();
    const { lower, u, q, v, p } = arrays;
    for (const array of [lower, u, q, v, p]) array.set(normals(array.length));
    const expected = { ...arrays, lower: lower.slice(), p: p.slice() };
    for (const i of [0, 4, 10]) {
      plainRowPair(expected, i);
      memoryOfKernels().kernels?.updateRowPair(...[lower, u, q, v, p].map(({ byteOffset }) => byteOffset), i);
      assert.deepEqual(arrays, expected);
    }
  });
});

describe('resident arrays', () => {
  it('start at zero and keep their contents when others are created', () => {
    const arrays = [3, 200_000, 200_000, 600_000, 5].map((length, k) => {
      const { a, b } = residentArrays({ a: length, b: 1 });
      assert.ok(arenaOf(a) && arenaOf(a) === arenaOf(b));
      assert.deepEqual([a[0], a.at(-1), b[0]], [0, 0, 0]);
      return a.fill(k + 1);
    });
    for (const [k, array] of arrays.entries()) assert.deepEqual([array[0], array.at(-1)], [k + 1, k + 1]);
  });

  it('get the same random numbers and products as ordinary arrays', () => {
    for (const n of [35, 3000]) {
      const diagonal = normals(n);
      const [expected, found] = [new Float64Array(3 * n), residentArrays({ all: 3 * n }).all].map((all) => {
        const stream = createStream(1, 0, 'resident');
        const [words, out, x] = [0, 1, 2].map((k) => viewOf(all, k * n, (k + 1) * n));
        stream.fillNormal(x);
        stream.fillNormal(out);
        addDiagonalProduct(diagonal, x, 0.1, out);
        stream.fillWords(integersIn(words, n));
        return [integersIn(all, 6 * n), stream.save()];
      });
      assert.deepEqual(found, expected);
    }
  });

  it('are checked for divergence at every index', () => {
    const { x } = residentArrays({ x: 67 });
    assert.ok(staysBounded(x.fill(1e8)));
    for (const value of [-2e8, Number.NaN])
      for (const i of x.keys()) assert.ok(!staysBounded(x.fill(1).fill(value, i, i + 1)));
  });
});
