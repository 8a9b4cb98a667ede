/** Generates cheap experiments to rewrite. Some of their runs diverge or miss their target. */
import type { RandomStream } from '../../runtime/api/random.ts';
import { pick } from '../seeded.ts';

/** An operation with an axis of numbers and an axis of components. */
interface Sweep {
  readonly lines: readonly string[];
  readonly numbers: { readonly axis: string; readonly value: string };
  readonly components: { readonly axis: string; readonly value: string };
  readonly metrics: readonly string[];
  /** Values of columns, and charts, that only this operation has. */
  readonly columns: readonly string[];
  readonly charts: readonly string[];
}

const LINK = 'bandwidth: 2 GB/s, latency: 1 us';

const DECLARATIONS: Readonly<Record<string, string>> = {
  heavy: `optimizer heavy(size: positive, beta: fraction = 0.5) {
  state m = 0 * x
  let g = average(gradient)
  m = beta * m + g
  x = x - size * m / (1 + step mod 2)
}`,
  bowl: `problem bowl(depth: real) {
  state w = [1, 2]
  let r = w - 0.1 * worker
  loss = depth * dot(r, r) / 2
}`,
  star: `topology star(leaves: count) {
  node leaf[leaves]
  switch hub
  for j in 0 ..< leaves { link leaf[j] <-> hub (bandwidth: (1 + j mod 2) * 1 GB/s, latency: 1 us) }
}`,
};

export function shuffled<T>(random: RandomStream, items: readonly T[]): T[] {
  const keyed = items.map((item) => ({ item, key: random.uniform() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}

function training(random: RandomStream): Sweep {
  const problem = pick(random, ['quadratic([1, 4], noise: 0.3)', 'quadratic([0.5, 30], noise: 0.1)', 'bowl(2)']);
  const [first, second] = shuffled(random, [
    'sgd(rate)',
    'momentum(rate, 0.5)',
    'adam(rate)',
    'localSgd(rate, period: 3)',
    'heavy(rate)',
    'sgd(rate, schedule: warmup(30))',
    'clipped(sgd(rate), 1)',
  ]);
  const team = pick(random, ['', '', ', jitter: 0.3', ', stragglers: 1', ', compressor: randomK(50%)']);
  const network = pick(random, ['', '', ` on ring(3, ${LINK}) using ring`]);
  const budget = pick(random, [
    'for 12 steps',
    'for 1.2 s',
    'until loss <= 0.3 within 15 steps',
    'until loss <= 3 * rate within 15 steps',
  ]);
  return {
    lines: [
      `train ${problem} with method across workers(3, computeTime: 100 ms${team})${network} ${budget}`,
      `vary method = [${first}, ${second}]`,
      `vary rate = ${pick(random, ['[0.02, 0.1, 0.3]', '[0.1, 0.3, 1e30]'])}`,
      pick(random, ['', 'repeat 3']),
      pick(random, ['', 'measure trace(every: 5)', 'measure trace(every: 2)']),
    ],
    numbers: { axis: 'rate', value: '0.1' },
    components: { axis: 'method', value: first },
    metrics: ['loss', 'loss', 'gradientNorm', 'steps', 'wallClock'],
    columns: [
      'stepsTo(loss <= 0.7)',
      'stepsTo(2 * loss <= 5 * rate)',
      'min(loss, over: step)',
      'argmax(loss * rate, over: step)',
      'loss / loss[step: 3]',
      '(loss * rate)[wallClock: 0.7 s]',
      'gradientNorm[step: stepsTo(loss <= 1)]',
      'median(loss)',
      'std(2 * loss)',
      'gradientNorm ^ 2',
      'loss - mean(loss)',
      'log(loss)',
      'wallClock / steps',
    ],
    charts: [
      'line(x: step, y: one, series: rate)',
      'line(x: wallClock, y: 2 * loss, series: method, facet: rate)',
      'line(x: wallClock / 1 min, y: loss, series: method)',
      'line(x: step, y: loss[rate: argmin(loss, over: rate)], series: method)',
    ],
  };
}

function collective(random: RandomStream): Sweep {
  const [first, second] = shuffled(random, ['ring', 'direct', 'ring(channels: 2)', 'bidirectionalRing']);
  const network = pick(random, [
    `ring(k, ${LINK})`,
    `torus(2, k, ${LINK})`,
    'switched(k, bandwidth: 600 Gbps)',
    'star(k)',
  ]);
  const size = pick(random, ['1.1 MB', 'k * 0.5 MB']);
  return {
    lines: [
      `${pick(random, ['allreduce', 'allgather'])} ${size} on ${network} using alg`,
      `vary alg = [${first}, ${second}]`,
      'vary k = [3, 4, 6]',
      pick(random, ['', 'fidelity analytic']),
    ],
    numbers: { axis: 'k', value: '4' },
    components: { axis: 'alg', value: first },
    metrics: ['time', 'efficiency', 'busBandwidth'],
    columns: [
      `length(links(${network}))`,
      '(0 - k) mod 4 + round(k / 2)',
      'time / 1 us',
      'sum([time * i for i in 1 .. k])',
    ],
    charts: [],
  };
}

const plan = (): Sweep => ({
  lines: [
    'pretrain llama2_7b with parallel(tensor: t, recompute: keep, zero: 1, batch: 32) on a100(1) for 1e10 tokens at batch 16',
    'vary keep = [all, none]',
    'vary t = [4, 8]',
  ],
  numbers: { axis: 't', value: '4' },
  components: { axis: 'keep', value: 'all' },
  metrics: ['days', 'days', 'stepTime'],
  columns: ['24 * days'],
  charts: [],
});

export function randomSubject(random: RandomStream): string {
  const sweep = pick(random, [training, training, training, training, training, collective, collective, plan])(random);
  const { axis: x, value: at } = sweep.numbers;
  const { axis: c, value: first } = sweep.components;
  const metric = (): string => pick(random, sweep.metrics);
  const column = (m: string): string =>
    pick(random, [
      ...sweep.columns,
      `${m} * ${x}`,
      `${m} / ${m}[${x}: ${at}]`,
      `${m}[${c}: ${first}] / ${m}`,
      `${pick(random, ['min', 'max', 'mean', 'argmin'])}(${m}, over: ${x})`,
      `min(2 * ${m}, over: ${x})`,
      `max(${m} * (0.01 - ${x}), over: ${x})`,
      `${m} ^ 2 / min(${m}, over: ${c})`,
      `${m}[${x}: argmin(${m}, over: ${x})]`,
      `if ${x} > ${at} then ${m} else 2 * ${m}`,
      `sum([${m} * i for i in 1 .. 3])`,
      `max(${m}, ${m}[${x}: ${at}])`,
    ]);
  /** A `where` on an axis that the column has folded would be an error. */
  const claim = (m: string, isFolded = false): string => {
    const condition = pick(random, [
      `${m} <= 1.5 * ${m}[${x}: ${at}]`,
      `${m}[${c}: ${first}] >= ${m}`,
      `${m}[${x}: ${at}] < ${m} or ${x} == ${at}`,
      `${m} == ${m}[${x}: ${at}] within 30%`,
    ]);
    return `expect ${condition}${pick(random, ['', '', isFolded ? '' : ` where ${x} > ${at}`, ` where ${c} != ${first}`])}`;
  };
  const chart = pick(random, [
    ...sweep.charts,
    `line(x: ${x}, y: two, series: ${c})`,
    `bar(x: ${c}, y: ${metric()}, series: ${x})`,
    `table(row: ${x}, column: ${c}, value: one)`,
    `heatmap(x: ${x}, y: ${c}, value: two)`,
  ]);
  const one = column(metric());
  const two = column(pick(random, [metric(), 'one']));
  const formulas = { one, two: two.replace(/\bone\b/g, one) };
  const ofMetric = claim(metric());
  const claimed = pick(random, ['one', 'two'] as const);
  const lines = [
    ...sweep.lines,
    `let one = ${one}`,
    `let two = ${two}`,
    ofMetric,
    claim(claimed, formulas[claimed].includes(`over: ${x}`)),
    `chart ${chart}`,
  ];
  const body = lines.filter(Boolean).join('\n  ');
  const used = Object.entries(DECLARATIONS).flatMap(([name, text]) => (body.includes(`${name}(`) ? text : []));
  return [...used, `experiment e {\n  ${body}\n}\n`].join('\n');
}
