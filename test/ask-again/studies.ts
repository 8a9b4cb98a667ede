/** Generates small training studies as data, so that a law can change one part of them. */
import { pick, seededStream } from '../seeded.ts';

export type Value = string | number;

export interface Study {
  /** Text with `$slot`. A slot is an axis, or has a value in `slots`. */
  readonly problem: string;
  readonly system: string;
  readonly stop: string;
  readonly slots: Readonly<Record<string, Value>>;
  readonly axes: Readonly<Record<string, readonly Value[]>>;
  readonly repeat: number;
  readonly extra?: readonly string[];
}

export const TIME_BUDGET = 'for 6 s';

const BODIES: Readonly<Record<string, string>> = {
  apart: `problem apart {
  state w = [4, -2]
  loss = ((w[0] - 1 + 2 * (worker mod 2)) ^ 2 + 0.3 * (w[1] - worker mod 3) ^ 2) / 2
}`,
  ridge: `problem ridge(b: count, data: dataset = gaussianRegression(samples: 48, features: 4, noise: 0.3)) {
  state w = zeros(featureCount(data))
  loss = mean((features(data, batch: b) @ w - labels(data, batch: b)) ^ 2) / 2 + penalty(0.01 * dot(w, w))
}`,
  heavy: 'optimizer heavy(lr: positive) {\n  state m = 0\n  m = 0.6 * m + gradient\n  x = x - lr * m\n}',
  periodic: `optimizer periodic(lr: positive, period: count) {
  x = x - lr * gradientAt(x)
  if (step + 1) mod period == 0 { x = average(x) }
}`,
  localGossip: `optimizer localGossip(lr: positive, period: count) {
  x = x - lr * gradientAt(x)
  if (step + 1) mod period == 0 { x = mix(x) }
}`,
  pairs: `optimizer pairs(lr: positive) {
  x = average(x - lr * gradientAt(x), group: if step mod 2 == 0 then worker mod 2 else worker div 2)
}`,
  late: 'optimizer late(lr: positive) { x = x - lr * average(gradientAt(x), delay: 2) }',
};

const SHAPES = [
  ...['method', 'method', 'method', 'method', 'h', 'h', 'lr', 'how', 'barrier', 'n', 'bw'],
  ...['method lr', 'method lr', 'method bw', 'method n', 'h bw', 'h lr', 'method b'],
];

export function studyOf(index: number): Study {
  const random = seededStream(`ask again ${index}`);
  const chance = (percent: number): boolean => random.integer(100) < percent;
  const shape = pick(random, SHAPES).split(' ');
  const varies = (...names: string[]): boolean => names.some((name) => shape.includes(name));
  const withData = [
    ['softmaxRegression(iris, batch: $b)', 0.5],
    ['softmaxRegression(iris, batch: $b, split: sorted)', 0.6],
    ['leastSquares(gaussianRegression(samples: 64, features: 6, noise: 0.3), batch: $b, split: dealt)', 0.1],
    ['ridge($b)', 0.15],
  ] as const;
  const plain = [
    ['quadratic([0.2, 1])', 0.02],
    ['quadratic([0.2, 1], noise: 0.1)', 0.02],
    ['quadratic([0.3, 1], minimumSpread: 0.5, curvatureSpread: 0.5)', 0.35],
    ['apart', 0.8],
  ] as const;
  const [problem, target] = pick<readonly [string, number]>(random, varies('b') ? withData : [...withData, ...plain]);
  const hasWorkers = varies('h', 'how', 'barrier', 'n', 'bw') || problem === 'apart' || chance(85);
  const isAsynchronous = hasWorkers && !varies('h', 'how', 'bw') && (varies('barrier') || chance(8));
  const isCompressed = varies('how') || (hasWorkers && !isAsynchronous && !varies('h') && chance(8));
  const central = ['sgd($lr)', 'momentum($lr, 0.5)', 'adam($lr)', 'heavy($lr)'];
  const local = [
    'localSgd($lr, period: $h)',
    'localSgd($lr, period: $h)',
    'periodic($lr, $h)',
    'scaffold($lr, period: $h)',
  ];
  local.push('diloco(sgd($lr), momentum(0.7, 0.5), period: $h)', 'localGossip($lr, $h)');
  const others = ['gossipSgd($lr)', 'adPsgd($lr)', 'pairs($lr)', 'late($lr)', 'ef21(sgd($lr), topK(50%))'];
  others.push('localSgd($lr, period: 4, participation: 0.5)', 'diloco(sgd($lr), sgd(1), period: 6, delay: 2)');
  const isCentral = !hasWorkers || isAsynchronous || isCompressed;
  const choices: Record<string, readonly Value[]> = {
    method: varies('h') ? local : isCentral ? central : [...central, ...new Set(local), ...others],
    lr: [0.02, 0.05, 0.1, 0.2, 0.4, ...(varies('lr') ? [0.8, 2.5] : [])],
    h: varies('h') ? [1, 2, 5, 8, 16, 40] : [3, 5, 8, 16],
    b: [2, 4, 8, 16],
    n: [4, 6, 8],
    bw: [0.25, 1, 4, 16],
    how: ['uncompressed', 'halfPrecision', 'topK(50%)', 'randomK(50%)'],
    barrier: varies('barrier') ? ['synchronous', 'asynchronous', 'backupWorkers(1)'] : ['asynchronous'],
  };
  const slots = Object.fromEntries(Object.entries(choices).map(([name, all]) => [name, pick(random, all)]));
  const axes = Object.fromEntries(
    shape.map((name) => {
      const own = [...choices[name]];
      const count = shape.length > 1 && name !== 'lr' ? 2 : pick(random, [2, 3, 3]);
      while (own.length > count) own.splice(random.integer(own.length), 1);
      return [name, own];
    }),
  );
  const workers = ['$n', 'computeTime: 100 ms', `gradient: ${pick(random, [5, 50])} MB`];
  if (isAsynchronous || chance(25)) workers.push(pick(random, ['stragglers: 1', 'jitter: 0.3']));
  if (isAsynchronous) workers.push('barrier: $barrier');
  if (isCompressed) workers.push('compressor: $how, errorFeedback: true');
  const network = `${pick(random, ['ring', 'fullyConnected'])}($n, bandwidth: $bw, latency: 100 us)`;
  const system = hasWorkers
    ? ` across workers(${workers.join(', ')}) on ${network} using ${isAsynchronous ? 'parameterServer' : 'ring'}`
    : '';
  const steps = `for ${pick(random, [30, 48, 80, 100])} steps`;
  const until = `until loss <= ${target} within 100 steps`;
  const stop = pick(random, [steps, steps, steps, until, until, hasWorkers ? TIME_BUDGET : steps]);
  return { problem, system, stop, slots, axes, repeat: chance(25) ? 3 : 1 };
}

export function textOf({ problem, system, stop, slots, axes, repeat, extra = [] }: Study): string {
  const shown = (name: string, value: Value): string => (name === 'bw' ? `${value} Gbps` : fill(String(value)));
  const fill = (text: string): string =>
    text.replaceAll(/\$(\w+)/g, (_, name: string) => (name in axes ? name : shown(name, slots[name])));
  const lines = [
    fill(`train ${problem} with $method${system} ${stop}`),
    ...Object.entries(axes).map(([name, values]) => `vary ${name} = [${values.map((one) => shown(name, one))}]`),
    ...(repeat > 1 ? [`repeat ${repeat}`] : []),
    ...extra,
  ];
  const isUsed = (name: string): boolean => lines.some((line) => new RegExp(`\\b${name}\\b`).test(line));
  const bodies = Object.entries(BODIES).flatMap(([name, body]) => (isUsed(name) ? body : []));
  return [...bodies, `experiment e {\n  ${lines.join('\n  ')}\n}\n`].join('\n');
}
