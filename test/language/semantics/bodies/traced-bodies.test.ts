/** A body is marked at the wrong line if, and only if, its run fails. */

import assert from 'node:assert/strict';
import { createExperimentRun } from '../../../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { assertSameWeights, trainEach } from '../../../runtime/bodies/methods/run-file.ts';
import { sample } from '../../../size.ts';
import { analyze, expectIssues, fullText } from '../../marks.ts';

const PLANE = 'quadratic([1, 4])';
const IRIS = 'softmaxRegression(iris, batch: 8)';
const STEP = 'x = x - 0.1 * gradient';
const file = (head: string, lines: string, train: string, steps = 20): string =>
  `${head} {\n${lines.replaceAll('; ', '\n')}\n}\nexperiment e { train ${train} for ${steps} steps }`;
const optimizer = (lines: string, more = '', problem = PLANE, steps = 20): string =>
  file('optimizer mine(k: real)', lines, `${problem} with mine(K) ${more}`, steps);
const ofWorkers = (category: string, lines: string, more = '', method = 'sgd(0.1)'): string =>
  file(`${category} mine(k: real)`, lines, `${PLANE} with ${method} across workers(4, ${category}: mine(K)${more})`);
const attack = (lines: string): string => ofWorkers('attack', lines, ', corrupted: 25%, aggregator: median');
const FOUR = 'across workers(4)';
const NETWORK = `${FOUR} on switched(4, bandwidth: 16 GB/s)`;

/** `K` is the argument, and the last line that reads `k` is the one that fails. */
const CASES: readonly (readonly [text: string, valid: number, invalid: number])[] = [
  [optimizer(`${STEP}; x[k] = 0`), 1, 2],
  [optimizer(`${STEP}; x = x * x[k]`), 1, 0.5],
  [optimizer(`${STEP}; measure first = x[k]`), 1, 2],
  [optimizer(`${STEP}; x = x + dot(x, zeros(k))`), 2, 3],
  [optimizer(`${STEP}; x = x + sum(zeros(k))`), 2, 2.5],
  [optimizer(`${STEP}; for each layer { x[k, 0] = 0 }`, '', IRIS), 2, 3],
  [optimizer(`${STEP}; for each layer {; if (step + 1) mod k == 0 { x = x @ x }; }`, '', IRIS, 130), 131, 100],
  [optimizer(`${STEP}; if norm(gradient) > 0 { x[k] = 0 }`), 1, 2],
  [optimizer(`${STEP}; if k < dimension or k > 5 { x[k] = 0 }`), 3, 6],
  [optimizer(`state past = [x for i in 0 ..< 4]; past[step mod k] = x; ${STEP} + 0.1 * (x - past[0])`), 4, 5],
  [optimizer(`let norms = [norm(x) for i in 0 ..< 4]; ${STEP} * norms[step mod k]`), 4, 5],
  [optimizer(`state i: count = 0; i = if i == 1 then 0 else i + 1; ${STEP}; x[i * k] = 0`), 1, 2],
  [optimizer(`state p = zeros(3); if step == 5 * 5 { p = x }; if step > k { ${STEP} * p }`, '', PLANE, 60), 30, 5],
  [optimizer('x = x - 0.1 * ofWorker(gather(gradientAt(x)), k)', FOUR), 3, 4],
  [optimizer('x = x - 0.1 * ofWorker(sorted([gradient, gradient, x]), k)'), 2, 3],
  [optimizer('x = receive(x, from: (worker + 1) mod k) - 0.1 * gradientAt(x)', NETWORK), 4, 5],
  [optimizer('x = x - 0.1 * average(gradientAt(x), delay: k)', FOUR), 1, -1],
  [optimizer('x = x - 0.1 * topK(k)(gradient)'), 0.5, 5],
  [ofWorkers('aggregator', 'result = ofWorker(sorted(all), workers - k)'), 1, 0],
  [ofWorkers('aggregator', 'result = ofWorker(all, k)', ', computeTime: 1 ms, barrier: backupWorkers(1)'), 2, 3],
  [ofWorkers('compressor', 'bits = 8; result = v * (abs(v) >= sort(abs(v))[dimension - k])'), 2, 3],
  [ofWorkers('compressor', 'bits = 8; result = reshape(v, k)', '', 'localSgd(0.1, period: 2)'), 2, 1],
  [
    `${ofWorkers('compressor', 'bits = 8; result = v * v[k]', '', 'own')}\noptimizer own { x = x - 0.1 * reshape(average(reshape(gradientAt(x), 5)), 2) }`,
    4,
    5,
  ],
  [
    `${file('compressor mine(k: real)', 'bits = 8; result = v * v[k]', `${PLANE} with own`)}\noptimizer own { x = x - 0.1 * mine(K)(gradient) }`,
    1,
    2,
  ],
  [attack('result = mean(honest) + zeros(k)'), 2, 3],
  [attack('result = -honest[k]'), 2, 3],
  [
    file(
      'schedule mine(k: real)',
      'result = [1, 0.1, 0.01][step div k]',
      `${PLANE} with sgd(0.1, schedule: mine(K))`,
      300,
    ),
    100,
    99,
  ],
  [file('optimizer mine(k: real)', `${STEP}; x[k] = 0`, `${PLANE} with localSgd(mine(K), period: 2) ${FOUR}`), 1, 2],
  [
    file(
      'problem mine(k: real)',
      'state w = zeros(4); state b = 0; loss = sum((w + b + normal()) ^ 2) + w[worker * k]',
      `mine(K) with sgd(0.01) ${FOUR}`,
    ),
    1,
    2,
  ],
];

describe('the bodies of a training run', () => {
  for (const [template, valid, invalid] of sample(CASES, 6)) {
    const lines = template.split('\n');
    const line = lines.findLastIndex((one) => /\bk\b/.test(one));
    it(lines[line], async () => {
      for (const k of [valid, invalid]) {
        const { issues, planned } = await analyze(template.replace(/\bK\b/, String(k)));
        assert.ok(planned, issues.map(fullText).join('\n'));
        const record = createExperimentRun(planned.plan.experiments[0], builtinCatalog).recordAt(0);
        assert.equal(record.type === 'failure' || record.metrics.first === null, k === invalid, JSON.stringify(record));
        const marked = issues.filter(({ code }) => code === 'method/fails' || code === 'argument/range');
        assert.deepEqual(
          marked.map(({ place }) => place.startLine),
          k === invalid ? [line] : [],
          marked.map(fullText).join('\n'),
        );
      }
    });
  }

  it('names the step, the experiment and the point', () =>
    expectIssues(`
      schedule table(every: count) { result = [1, 0.1][step div every] }
                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning method/fails in step 10: expected an index in 0 .. 1, found 2 (in \`e\`, at n = 5)
      experiment e {
        train quadratic([1]) with sgd(0.1, schedule: table(n)) for 20 steps
        vary n = [5, 10]
      }
    `));

  it('a shape error is marked in the body, and stops only the experiment that has this problem', async () => {
    const text = `
      optimizer m { x = x @ gradient }
                    ^^^^^^^^^^^^^^^^ method/shape found 2 x 1 and 2 x 1
      experiment wrong { train quadratic([1, 2]) with m for 1 steps }
      experiment right { train quadratic([1]) with m for 1 steps }`;
    await expectIssues(text);
    const { partial } = await analyze(text.replace(/\^.*/, ''));
    assert.deepEqual(
      partial?.stopped.map(({ name }) => name),
      ['wrong'],
    );
  });

  it('keep the statements that read a list which began empty', async () => {
    const body = 'optimizer mine { let l = []  l = [-0.5]  for a in l { x = x + abs(a) * a ^ 2 * l[0] * gradient } }';
    const [own, expected] = await trainEach(body, `train ${PLANE} with rule for 3 steps`, ['mine', 'sgd(0.0625)']);
    assertSameWeights(own, expected);
  });

  it('accepts a value that is out of range only while it is unused', () =>
    expectIssues(optimizer(`let r = sqrt(step - k); if step > k { ${STEP} * r }`).replace('K', '4')));
});
