/** Times of random settings, compared with a simulation of events that shares no code with the clock. */
import assert from 'node:assert/strict';
import { createStream, workerPurpose } from '../../../runtime/base/random/random-stream.ts';
import { failureTimes } from '../../../runtime/plugins/workers/workers/failure-times.ts';
import { runText } from './run-text.ts';
import {
  type Cluster,
  gossipTraining,
  servedTraining,
  synchronousTraining,
  trainingWithFailures,
} from './simulated-training.ts';

const random = createStream(30, 0, 'settings');
const among = <T>(values: readonly T[]): T => values[random.integer(values.length)];
const between = (from: number, to: number): number => from + random.integer(to - from + 1);
const PROBLEM = 'quadratic([1, 2])';

/** `text`: the settings of the workers, without the closing bracket. */
function anyCluster(): {
  readonly cluster: Cluster;
  readonly text: string;
  readonly links: string;
  readonly n: number;
} {
  const [n, ms, slowdown] = [between(2, 9), between(1, 60), between(1, 5)];
  const stragglers = between(0, n - 1);
  const [megabytes, microseconds] = [between(1, 2000), between(0, 900)];
  const compute = Array.from({ length: n }, (_, rank) => (ms / 1e3) * (rank < stragglers ? slowdown : 1));
  return {
    n,
    cluster: { compute, latency: microseconds / 1e6, bandwidth: megabytes * 1e6 },
    text: `workers(${n}, computeTime: ${ms} ms, stragglers: ${stragglers}, slowdown: ${slowdown}`,
    links: `(${n}, bandwidth: ${megabytes} MB/s, latency: ${microseconds} us)`,
  };
}

async function agrees(sentence: string, expected: number): Promise<void> {
  const [{ wallClock }] = await runText(`train ${PROBLEM} with ${sentence}`);
  assert(Math.abs(wallClock! / expected - 1) < 1e-9, `${sentence}: ${wallClock} s, ${expected} s simulated`);
}

describe('the time of training equals a simulation of events for random', () => {
  it('synchronous steps, local steps, backup workers, compressors and aggregators', async () => {
    for (let setting = 0; setting < 60; setting++) {
      const { cluster, text, links, n } = anyCluster();
      const [steps, period, size] = [between(1, 12), among([1, 1, 3, 5]), 1000 * between(1, 5000)];
      const nBackup = period === 1 ? between(0, n - 1) : 0;
      const way = period === 1 && nBackup === 0 ? among(['', 'aggregator: median', 'compressor: signs']) : '';
      const reached = among([1, 0.25]);
      const sent = way.endsWith('signs') ? (size / 4 + 32) / 8 : size;
      const rule = period === 1 ? 'sgd(0.01)' : `localSgd(lr: 0.01, period: ${period})`;
      const extra = [
        `gradient: ${size} B, reachedBandwidth: ${reached}`,
        ...(way ? [way] : []),
        ...(way.endsWith('signs') ? ['errorFeedback: true, compressionTime: 0 s'] : []),
        ...(nBackup > 0 ? [`barrier: backupWorkers(${nBackup})`] : []),
      ].join(', ');
      const expected = synchronousTraining(
        { ...cluster, bandwidth: cluster.bandwidth * reached },
        { steps, period, nFirst: n - nBackup, size: way ? sent : sent / n, nMessages: (way ? 1 : 2) * (n - 1) },
      );
      await agrees(`${rule} across ${text}, ${extra}) on switched${links} using ring for ${steps} steps`, expected);
    }
  });

  it('a compressor that changes during the run', async () => {
    for (let setting = 0; setting < 20; setting++) {
      const { cluster, text, links, n } = anyCluster();
      const [before, after, size] = [between(1, 8), between(1, 8), 1000 * between(1, 5000)];
      const compressing = between(0, 9);
      const inStage = (steps: number, sent: number, nMessages: number, extra: number) =>
        synchronousTraining(
          { ...cluster, compute: cluster.compute.map((seconds) => seconds + extra) },
          { steps, period: 1, nFirst: n, size: sent, nMessages },
        );
      await agrees(
        `sgd(0.01) across ${text}, gradient: ${size} B, compressionTime: ${compressing} ms, errorFeedback: true, compressor: piecewise(at: [${before}], values: [uncompressed, signs])) on switched${links} using ring for ${before + after} steps`,
        inStage(before, size / n, 2 * (n - 1), 0) + inStage(after, (size / 4 + 32) / 8, n - 1, compressing / 1e3),
      );
    }
  });

  it('asynchronous workers', async () => {
    for (let setting = 0; setting < 40; setting++) {
      const { cluster, text, links } = anyCluster();
      const [steps, size, update] = [between(1, 60), 1000 * between(1, 5000), between(0, 3)];
      const isCompressed = among([true, false]);
      const sent = isCompressed ? (size / 4 + 32) / 8 : size;
      const how = isCompressed ? 'compressor: signs, errorFeedback: true, compressionTime: 0 s, ' : '';
      await agrees(
        `sgd(0.01) across ${text}, gradient: ${size} B, ${how}serverTime: ${update} ms, barrier: asynchronous) on switched${links} using parameterServer for ${steps} steps`,
        servedTraining(cluster, { steps, size: sent, model: size, update: update / 1e3 }),
      );
    }
  });

  it('neighbours on a ring', async () => {
    for (let setting = 0; setting < 20; setting++) {
      const { cluster, text, links, n } = anyCluster();
      if (n < 3) continue;
      const [steps, size] = [between(1, 12), 1000 * between(1, 5000)];
      await agrees(
        `gossipSgd(lr: 0.01) across ${text}, gradient: ${size} B) on ring${links} for ${steps} steps`,
        gossipTraining(cluster, { steps, size }),
      );
    }
  });

  it('failures and checkpoints, also between averages and with gossip', async () => {
    for (let setting = 0; setting < 60; setting++) {
      const [n, seconds, steps] = [between(3, 8), between(1, 20), between(5, 300)];
      const [every, storing, restart, mttf] = [between(1, 200), between(0, 30), between(0, 40), between(100, 5000)];
      const rule = among(['sgd(1e-3)', 'localSgd(lr: 1e-3, period: 50)', 'gossipSgd(lr: 1e-3)']);
      const { next } = failureTimes(n / mttf, (purpose, worker) => createStream(0, 0, workerPurpose(purpose, worker)));
      const network = rule.startsWith('gossip') ? `on ring(${n}, bandwidth: 1 GB/s) ` : '';
      const message = network ? 8 / 1e9 : 0;
      await agrees(
        `${rule} across workers(${n}, computeTime: ${seconds} s, timeToFailure: ${mttf} s, restart: ${restart} s, checkpointEvery: ${every} s, checkpointTime: ${storing} s) ${network}for ${steps} steps`,
        trainingWithFailures(Array(steps).fill(seconds + message), { every, storing, restart, nextFailure: next }),
      );
    }
  });
});

describe('training never takes longer', () => {
  const METHODS = [
    ['sgd(1e-3)', 'using ring'],
    ['sgd(1e-3)', 'using best'],
    ['localSgd(lr: 1e-3, period: 7)', 'using ring'],
    ['gossipSgd(lr: 1e-3)', ''],
    ['adPsgd(lr: 1e-3)', ''],
  ] as const;
  /** `values` are those of the axis `x`, from the slowest to the fastest. */
  async function falls(values: string, settings: string, bandwidth = '1 GB/s'): Promise<void> {
    for (const [rule, using] of METHODS) {
      const n = between(3, 8);
      const runs = await runText(
        `train ${PROBLEM} with ${rule} across workers(${n}, gradient: 20 MB, ${settings}) on ring(${n}, bandwidth: ${bandwidth}) ${using} for 60 steps`,
        `vary x = ${values}`,
      );
      const times = runs.map(({ wallClock }) => wallClock!);
      for (let i = 1; i < times.length; i++) assert(times[i] <= times[i - 1], `${rule} with ${settings}: ${times}`);
    }
  }

  it('with more bandwidth', () =>
    falls('[0.1 GB/s, 0.2 GB/s, 1 GB/s, 7 GB/s]', 'computeTime: 30 ms, jitter: 0.3', 'x'));
  it('with a larger reached share of it', () => falls('[10%, 45%, 100%]', 'computeTime: 30 ms, reachedBandwidth: x'));
  it('with less jitter', () => falls('[2, 0.7, 0.1, 0]', 'computeTime: 30 ms, jitter: x'));
  it('with fewer failures', () =>
    falls(
      '[50 s, 60 s, 90 s, 200 s, 1_000 s, 0 s]',
      'computeTime: 1 s, timeToFailure: x, restart: 3 s, checkpointEvery: 5 s, checkpointTime: 2 s',
    ));
  it('with fewer failures of workers without checkpoints', () =>
    falls('[5 s, 6 s, 30 s, 1_000 s, 0 s]', 'computeTime: 1 s, timeToFailure: x, restart: 3 s'));
  it('with more servers for asynchronous workers', async () => {
    for (const network of ['switched(16, ', 'ring(16, ', 'torus(4, 4, ', 'dgx(16, planes: 2, ']) {
      const runs = await runText(
        `train ${PROBLEM} with sgd(1e-3) across workers(16, computeTime: 50 ms, gradient: 100 MB, barrier: asynchronous) on ${network}bandwidth: 1 GB/s) using parameterServer(servers: k) for 400 steps`,
        'vary k = [1, 2, 4, 16]',
      );
      const times = runs.map(({ wallClock }) => wallClock!);
      for (let i = 1; i < times.length; i++) assert(times[i] <= times[i - 1], `${network}: ${times}`);
    }
  });
});
