/**
 * Compression, corrupted workers and aggregators for methods whose workers send iterates, compared with recurrences
 * written out here.
 */
import assert from 'node:assert/strict';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { analyze } from '../../../language/marks.ts';
import { runText } from '../../operations/run-text.ts';
import { bound } from '../with-defaults.ts';
import { C, complete, H, largestGap, matrixOf, N, optimizerRunOf, ring } from './quadratic-team.ts';

const workers = (given: Parameters<typeof bound>[1]) =>
  bound(builtinCatalog.find('workers', 'workers')!, { count: N, ...given });
const compressor = bound(builtinCatalog.find('compressor', 'signs')!, {});
const median = bound(builtinCatalog.find('aggregator', 'median')!, {});
const signFlip = bound(builtinCatalog.find('attack', 'signFlip')!, { factor: 10 });

const lr = 0.1;
const stepOf = (x: number, v: number) => x - lr * H[v] * (x - C[v]);
const start = H.map(() => 0);
const middleOf = (values: readonly number[]) => {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[Math.floor((sorted.length - 1) / 2)] + sorted[Math.ceil((sorted.length - 1) / 2)]) / 2;
};

describe('messages of workers with their own iterates', () => {
  it('localSgd sends compressed changes and remembers what was omitted (Qsparse-local-SGD)', () => {
    // With one number, `signs` omits nothing, so that a compressor for this test halves it.
    const half = {
      descriptor: { ...compressor.descriptor, name: 'half', build: () => HALF },
      values: {},
      label: 'half',
    };
    const team = workers({ compressor: half, errorFeedback: true });
    let common = 0;
    const memory = H.map(() => 0);
    for (let round = 0; round < 10; round++) {
      let sum = 0;
      for (let v = 0; v < N; v++) {
        let x = common;
        for (let step = 0; step < 4; step++) x = stepOf(x, v);
        const change = common - x + memory[v];
        memory[v] = change - change / 2;
        sum += change / 2;
      }
      common -= sum / N;
    }
    const { x } = optimizerRunOf('localSgd', { lr, period: 4 }, null, 40, team);
    assert(largestGap(x, new Float64Array(N).fill(common)) < 1e-14);
  });

  it('gossipSgd sends compressed differences to public copies (CHOCO-SGD)', () => {
    const half = {
      descriptor: { ...compressor.descriptor, name: 'half', build: () => HALF },
      values: {},
      label: 'half',
    };
    const W = matrixOf(ring).to2DArray();
    const gamma = 0.4;
    let x = start;
    let copies = start;
    for (let step = 0; step < 30; step++) {
      const moved = x.map(stepOf);
      copies = copies.map((copy, v) => copy + (moved[v] - copy) / 2);
      x = moved.map((own, v) => own + gamma * W[v].reduce((sum, w, u) => sum + w * (copies[u] - copies[v]), 0));
    }
    const team = workers({ compressor: half, errorFeedback: true });
    const optimizerRun = optimizerRunOf('gossipSgd', { lr, consensusStep: gamma }, ring, 30, team);
    assert(largestGap(optimizerRun.x, x) < 1e-14, String(largestGap(optimizerRun.x, x)));
  });

  it('gossipSgd takes the median of a worker and its neighbours (BRIDGE-M)', () => {
    let x = start;
    for (let step = 0; step < 30; step++) {
      const moved = x.map(stepOf);
      x = moved.map((own, v) => middleOf([own, moved[(v + 1) % N], moved[(v + N - 1) % N]]));
    }
    assert(largestGap(optimizerRunOf('gossipSgd', { lr }, ring, 30, workers({ aggregator: median })).x, x) < 1e-14);
  });

  it('an aggregator protects local steps and gossip from corrupted workers', () => {
    const attacked = { corrupted: 0.2, attack: signFlip };
    for (const [name, graph] of [
      ['localSgd', null],
      ['gossipSgd', complete],
    ] as const) {
      const honest = optimizerRunOf(name, { lr }, graph, 400).x[N - 1];
      const gapWith = (given: Parameters<typeof bound>[1]) =>
        Math.abs(optimizerRunOf(name, { lr }, graph, 400, workers({ ...attacked, ...given })).x[N - 1] - honest);
      assert(gapWith({ aggregator: median }) < 0.5, name);
      assert(!(gapWith({}) < 10), `${name}: ${gapWith({})}`);
    }
  });

  it('every compressor converges with gossip and error feedback, without a consensus step', async () => {
    const compressors = ['topK(share: 0.05)', 'randomK(share: 0.1)', 'signs', 'qsgd(levels: 1)', 'powerSgd'];
    for (const one of compressors) {
      const [{ loss }] = await runText(
        `train softmaxRegression(blobs) with gossipSgd(0.1) across workers(8, compressor: ${one}, errorFeedback: true)`,
        'on ring(8, bandwidth: 1 GB/s) for 400 steps',
      );
      assert(loss! < 0.45, `${one}: ${loss}`);
    }
  });

  it('compressed averages take less time', async () => {
    const run = async (rule: string, compressor: string, network: string) =>
      (
        await runText(
          `train softmaxRegression(digits) with ${rule} across workers(8, compressor: ${compressor}, errorFeedback: true)`,
          `on ring(8, bandwidth: 1 MB/s) ${network} for 8 steps`,
        )
      )[0].wallClock!;
    assert(
      (await run('localSgd(0.1)', 'topK(0.01)', 'using ring')) <
        0.2 * (await run('localSgd(0.1)', 'uncompressed', 'using ring')),
    );
    assert((await run('gossipSgd(0.1)', 'topK(0.01)', '')) < 0.05 * (await run('gossipSgd(0.1)', 'uncompressed', '')));
  });

  it('names the settings that a method ignores, and neighbourhoods that are too small', async () => {
    const { issues } = await analyze(
      'experiment e {\n  train quadratic([1, 2]) with adPsgd(0.1) across workers(4, aggregator: median)\n    on ring(4, bandwidth: 1 GB/s) for 9 steps\n}\n',
    );
    assert.deepEqual(
      issues.map(({ message }) => message),
      ['`adPsgd` combines the values of only two workers at a time, so `aggregator` would be ignored'],
    );
    await assert.rejects(
      runText(
        'train quadratic([1, 2]) with gossipSgd(0.1) across workers(8, aggregator: krum(faulty: 1))',
        'on ring(8, bandwidth: 1 GB/s) for 9 steps',
      ),
      /krum/,
    );
  });
});

/** Keeps half of each number. */
const HALF = {
  state: {},
  compress: (vector: Float64Array, out: Float64Array) => {
    for (let i = 0; i < out.length; i++) out[i] = vector[i] / 2;
  },
};
