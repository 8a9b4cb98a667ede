/** A compressor in a body shortens the messages, or the checker and the result say why it does not. */
import assert from 'node:assert/strict';
import { sample } from '../../../size.ts';
import { assertNear, assertSameWeights, issuesOfTraining, trainEach } from './run-file.ts';

const COMMON = `
topology star = switched(8, bandwidth: 1 GB/s, latency: 0 s)
workers team = workers(8, gradient: 100 MB, compressionTime: 0 s)
problem bowls {
  state x = zeros(64)
  loss = sum((x - normal(fixed: true)) ^ 2) / 2
}
`;
const SERVER = 'train bowls with rule across team on star using parameterServer for 10 steps';
const RING = 'train bowls with rule across team on ring(8, bandwidth: 1 GB/s, latency: 0 s) using ring for 10 steps';
const SIGN_BYTES = 100e6 / 32 + 4;
const optimizer = (name: string, ...lines: string[]): string => `optimizer ${name} {\n${lines.join('\n')}\n}\n`;

describe('a compressed reply', () => {
  const file =
    COMMON +
    [
      optimizer('primal', 'state w = x', 'x = x - 0.1 * average(gradientAt(w))', 'w = w + signs(x - w)'),
      optimizer('short(c: compressor = signs)', 'x = x - 0.1 * c(gradient)'),
      optimizer('long(c: compressor = signs)', 'x = x - 0.1 * c(average(gradientAt(x)))'),
      optimizer('feedback', 'state e = 0', 'let c = signs(gradient + e)', 'e = e + gradient - c', 'x = x - 0.1 * c'),
      optimizer('wrapped(inner: optimizer)', 'x = inner(x, gradient)'),
      optimizer('calling(inner: optimizer)', 'x = inner(x, average(gradientAt(x)))'),
      optimizer('leaking', 'x = x - 0.1 * signs(gradient) - 0.01 * gradient'),
    ].join('');
  async function assertReplies(rules: readonly string[], bytes: number) {
    const runs = await trainEach(file, SERVER, rules);
    for (const [k, { metrics }] of runs.entries())
      assertNear(metrics.wallClock, (70 * (100e6 + bytes)) / 1e9, rules[k], 1e-3);
    return runs.map(({ notes }) => /saves nothing/.test(notes.join()));
  }

  it('takes the same time however it is written or nested', async () => {
    const nested = ['wrapped(short)', 'calling(short)', 'clipped(short, 1)', 'diloco(sgd(1), short, period: 1)'];
    assert.ok(!(await assertReplies(['primal', 'short', 'long', 'feedback', ...nested], SIGN_BYTES)).includes(true));
  });

  it('follows the stages of its compressor', () =>
    assertReplies(
      ['short', 'long'].map((name) => `${name}(piecewise(at: [5], values: [uncompressed, signs]))`),
      (100e6 + SIGN_BYTES) / 2,
    ));

  it('is dense if the workers also need the mean', async () => {
    assert.deepEqual(await assertReplies(['leaking', 'calling(sgd(0.1))'], 100e6), [true, false]);
  });
});

describe('a method as its paper prints it', () => {
  const states = ['state known = 0'];
  const change = 'let change = signs(gradientAt(x) - known)';
  const cases = [
    {
      name: 'EF21',
      printed: ['known = known + signs(gradientAt(x) - known)', 'x = x - 0.1 * average(known)'],
      hint: 'total = total + average(change)',
      suggested: [
        'state total = 0',
        change,
        'known = known + change',
        'total = total + average(change)',
        'x = x - 0.1 * total',
      ],
      messages: 56,
    },
    {
      name: 'DIANA',
      printed: [change, 'x = x - 0.1 * average(known + change)', 'known = known + 0.5 * change'],
      hint: 'let received = average(change)',
      suggested: [
        'state total = 0',
        change,
        'let received = average(change)',
        'x = x - 0.1 * (total + received)',
        'known = known + 0.5 * change',
        'total = total + 0.5 * received',
      ],
      messages: 56,
    },
    {
      name: 'the compressed step of MARINA',
      printed: ['known = average(known + signs(gradientAt(x) - known))', 'x = x - 0.1 * known'],
      hint: 'known + average(change)',
      suggested: [change, 'known = known + average(change)', 'x = x - 0.1 * known'],
      messages: 56,
    },
    {
      name: 'CHOCO',
      printed: [
        'x = x - 0.1 * gradientAt(x)',
        'known = known + signs(x - known)',
        'x = x + 0.3 * (mix(known) - known)',
      ],
      hint: 'total = total + mix(change)',
      suggested: [
        'state total = 0',
        'x = x - 0.1 * gradientAt(x)',
        'let change = signs(x - known)',
        'known = known + change',
        'total = total + mix(change)',
        'x = x + 0.3 * (total - known)',
      ],
      messages: 16,
    },
  ];
  for (const { name, printed, hint, suggested, messages } of sample(cases, 2)) {
    it(`shows the form of ${name} that sends only the compressed part`, async () => {
      const file =
        COMMON + optimizer('printed', ...states, ...printed) + optimizer('suggested', ...states, ...suggested);
      const issues = await issuesOfTraining(file, `${RING}\nvary rule = [printed, suggested]`);
      const warnings = issues.filter((issue) => issue.startsWith('method/'));
      assert.deepEqual(
        warnings.map((warning) => warning.includes(`\`${hint}\``)),
        [true],
        issues.join(),
      );
      const [dense, compressed] = await trainEach(file, RING, ['printed', 'suggested']);
      assert.ok(dense.notes.join().includes(hint));
      assert.doesNotMatch(compressed.notes.join(), /saves nothing/);
      assertSameWeights(compressed, dense);
      assertNear(compressed.metrics.bytesSent, 10 * messages * SIGN_BYTES, 'bytes', 1e-6);
    });
  }

  it('shows another form for a robust aggregator, which keeps its results', async () => {
    const listed = optimizer(
      'listed(combine: aggregator)',
      ...states,
      'state all = [0 * x for w in 0 ..< workers]',
      change,
      'let received = gather(change)',
      'for w in 0 ..< workers { all[w] = all[w] + ofWorker(received, w) }',
      'known = known + change',
      'x = x - 0.1 * combine(all)',
    );
    const file = COMMON + optimizer('printed', ...states, ...cases[0].printed) + listed;
    const [dense] = await trainEach(file, RING.replace('team', 'workers(8, gradient: 100 MB, aggregator: median)'), [
      'printed',
    ]);
    assert.match(dense.notes.join(), /only if the workers have no `aggregator`.*update it from `gather\(change\)`/);
    const [compressed] = await trainEach(file, RING, ['listed(median)']);
    assertSameWeights(compressed, dense);
    assertNear(compressed.metrics.bytesSent, 10 * 56 * SIGN_BYTES, 'bytes', 1e-6);
  });

  it('uploads as much as the built-in EF21 in the suggested form', async () => {
    const file = COMMON + optimizer('suggested', ...states, ...cases[0].suggested);
    const [written, builtIn] = await trainEach(file, SERVER, ['suggested', 'ef21(sgd(0.1), signs)']);
    assertNear(written.metrics.bytesSent, builtIn.metrics.bytesSent, 'bytes');
  });
});

describe('the size of a compressed message', () => {
  it('is noted if it saves nothing', async () => {
    const file = COMMON + optimizer('own(c: compressor)', 'x = x - 0.1 * average(c(gradientAt(x)))');
    const rules = ['topK(60%)', 'randomK(50%)', 'randomK(10%)', 'uncompressed'].flatMap((c) => [
      `own(${c})`,
      `ef21(sgd(0.1), ${c})`,
    ]);
    const runs = await trainEach(file, RING, rules);
    const reasons = runs.map(({ notes }) => /as large as|2 times the bytes/.exec(notes.join())?.[0]);
    assert.deepEqual(
      reasons,
      ['as large as', '2 times the bytes', undefined, undefined].flatMap((one) => [one, one]),
    );
    assertNear(runs[2].metrics.bytesSent, 2 * runs[6].metrics.bytesSent!, 'bytes');
  });

  it('depends only on the workers that send', async () => {
    const body = (name: string, compresses: string, weight: string) =>
      optimizer(
        name,
        'let g = gradientAt(x)',
        `if ${compresses} { g = signs(g) }`,
        `x = x - 0.1 * average(g, weight: ${weight})`,
      );
    const file =
      COMMON +
      body('some', 'worker > 3', 'worker > 3') +
      body('every', 'true', 'worker > 3') +
      body('mixed', 'worker > 3', '1');
    const [some, every, mixed] = await trainEach(file, RING, ['some', 'every', 'mixed']);
    assert.equal(some.metrics.bytesSent, every.metrics.bytesSent);
    assert.match(mixed.notes.join(), /saves nothing.*compress on every worker/);
  });

  it('is the sum over layers that are compressed separately', async () => {
    const start = ['let g = gradientAt(x)', 'for each layer {', 'if layer != 1 { g = randomK(count: 1)(g) }'];
    const file = `problem three {
      state a = zeros(8)
      state b = zeros(8)
      state c = zeros(8)
      loss = sum(a + b + c)
    }
    ${optimizer('layered', ...start, 'x = x - mix(g) }')}${optimizer('after', ...start, '}', 'x = x - mix(g)')}`;
    const line = 'train three with rule across workers(4) on ring(4, bandwidth: 1 GB/s) for 1 steps';
    for (const { metrics } of await trainEach(file, line, ['layered', 'after']))
      assert.equal(metrics.bytesSent, 8 * (4 + 32 + 4));
  });
});
