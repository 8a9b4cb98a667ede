/**
 * The experiment with which the page of a kind begins, by its category. `@` stands for the first example of the kind.
 * Where the effect of a kind shows only beside another one, the frame compares them.
 */
import type { Category } from '../../../runtime/api/descriptor.ts';

export const DIGITS = 'softmaxRegression(digits, batch: 16)';
export const LINK = 'bandwidth: 25 GB/s, latency: 500 ns';

export const lines = (...all: readonly string[]): string => all.join('\n');

/** Two rivals on the axis `name`. */
export const beside = (name: string, baseline: string): string => `vary ${name} = [@, ${baseline}]`;

export const onWorkers = (settings: string, length = 'for 100 steps'): string =>
  lines(`train ${DIGITS} with sgd(lr: 1)`, `  across workers(8, ${settings}) ${length}`);

/** Workers that are timed as a larger model on a slow network. */
export const timed = (optimizer: string, settings = ''): string =>
  lines(
    `train ${DIGITS} with ${optimizer}`,
    `  across workers(8, computeTime: 100 ms, gradient: 100 MB${settings})`,
    '  on switched(8, bandwidth: 1 Gbps) using ring for 100 steps',
  );

export const plan = (model: string, layout: string, cluster: string): string =>
  `pretrain ${model} with ${layout} on ${cluster} for 1e12 tokens`;

export const SWEEP = lines(
  `allreduce size on ring(8, ${LINK}) using alg`,
  'vary size = 1 KiB .. 256 MiB by *8',
  'vary alg  = [ring, bidirectionalRing]',
);

/** No file names a cause, and exporters are options of a command. */
export const FRAMES: Readonly<Record<Category, string | undefined>> = {
  topology: 'allreduce 64 MiB on @ using ring',
  algorithm: lines(`allreduce 1 MiB on switched(8, ${LINK}) using alg`, beside('alg', 'ring')),
  engine: lines(`alltoall 64 KiB on torus(4, 4, ${LINK}) using direct`, 'fidelity @'),
  routing: lines(`alltoall 1 MiB on leafSpine(4, 4, 4, ${LINK}) using direct`, 'routes @'),
  workload: `allreduce @ on ring(8, ${LINK}) using ring`,
  layer: `allreduce layers(@) on ring(8, ${LINK}) using ring`,
  overlap: lines('allreduce resnet50 on ring(8, bandwidth: 1 GB/s) using ring', 'overlap @'),
  accelerator: `allreduce resnet50(accelerator: @) on ring(8, ${LINK}) using ring`,
  division: plan('llama3_8b', '@', 'h100(2)'),
  program: plan('llama3_8b', 'parallel(zero: 3, program: @)', 'h100(2)'),
  scaling: plan('llama3_8b', 'parallel(zero: 3, optimizer: @)', 'h100(16)'),
  problem: 'train @ with sgd(lr: 0.1) for 200 steps',
  dataset: 'train softmaxRegression(@) with sgd(lr: 0.5) for 100 steps',
  optimizer: `train ${DIGITS} with @ for 200 steps`,
  schedule: lines(
    'train quadratic([1, 4], noise: 0.5) with sgd(lr: 0.2, schedule: rate) for 1000 steps',
    beside('rate', 'constantRate'),
    'repeat 10',
  ),
  workers: lines(`train ${DIGITS} with sgd(lr: 1) across @ for 100 steps`),
  aggregator: lines(
    onWorkers('corrupted: 12.5%, attack: signFlip(factor: 5), aggregator: rule'),
    beside('rule', 'mean'),
  ),
  attack: lines(onWorkers('corrupted: share, attack: @, aggregator: median'), 'vary share = [0%, 37.5%]'),
  compressor: lines(timed('sgd(lr: 1)', ', compressor: rule, errorFeedback: true'), beside('rule', 'uncompressed')),
  barrier: lines(
    onWorkers('computeTime: 10 ms, stragglers: 1, slowdown: 8, barrier: rule', 'until loss <= 1.2 within 2000 steps'),
    beside('rule', 'synchronous'),
  ),
  delay: lines(
    'train quadratic([1, 4]) with sgd(lr: 0.08) across workers(4, delay: lag) for 50 steps',
    beside('lag', 'noDelay'),
  ),
  law: onWorkers('computeTime: @'),
  group: lines(
    'train posterior(quadratic([1, 1]))',
    '  with svgd(lr: 0.1, particles: 16, group: @, images: true) for 200 steps',
  ),
  chart: lines(SWEEP, 'chart @'),
  measurement: undefined,
  metric: lines(
    'train quadratic([1, 4], noise: 0.5) with sgd(lr: 0.1) for 200 steps',
    'measure trace(every: 1)',
    'measure @',
  ),
  exporter: undefined,
  cause: undefined,
};
