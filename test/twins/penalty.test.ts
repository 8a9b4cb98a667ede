/** `penalty` counts in the training, and is 0 on held-out samples, as the regularization of built-in problems is. */
import assert from 'node:assert/strict';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { lossArguments } from '../../runtime/base/expr/loss-arguments.ts';
import { bodiesIn } from '../../runtime/bodies/watch/measures-in.ts';
import { inFolder } from '../cli/call-cli.ts';
import { anyExperimentOf } from '../language/experiment-of.ts';
import { reportOf } from '../runtime/report/report-of.ts';

const DATA = 'prepared(gaussianRegression(samples: 60, features: 12, noise: 2, dataSeed: 3), validation: 50%)';
const ERROR = 'mean((p - y) ^ 2) / 2';

const problemWith = (loss: string, predictions = 'features(data, batch: 0) @ w'): string =>
  `problem own(a: real, data: dataset = ${DATA}) {
    state w = zeros(featureCount(data))
    let p = ${predictions}
    let y = labels(data, batch: 0)
    loss = ${loss}
  }`;

/** So many steps that the loss is compiled, also for the test samples. */
const sweepOf = (call: string, ...declarations: readonly string[]): Promise<ExperimentReport> =>
  reportOf(
    ...declarations,
    `train ${call} with sgd(0.05) for 300 steps`,
    'vary a = [0, 0.3, 3]',
    'minimize validationLoss',
  );

const numbersOf = ({ rows }: ExperimentReport, ...metrics: readonly string[]): readonly string[][] =>
  rows.map((row) => metrics.map((metric) => Number(row[metric]).toPrecision(9)));

const warningOf = ({ answer }: ExperimentReport) =>
  answer?.sentences?.find(({ code }) => code === 'training/losses-differ');

describe('`penalty`', () => {
  const LOSSES = ['loss', 'validationLoss', 'testLoss'];

  for (const term of [
    'penalty(a / 2 * (dot(w, w) + dot(b, b)))',
    'a / 2 * sum(penalty(w ^ 2)) + penalty(a * b[0] ^ 2 / 2)',
  ])
    it(`gives the losses and the answer of the built-in twin in \`${term}\``, async () => {
      const data = 'prepared(blobs, validation: 50%)';
      const logistic = problemWith(`mean(log(1 + exp((1 - 2 * y) * (p + b[0])))) + ${term}`)
        .replace(DATA, data)
        .replace('let p', 'state b = [0]\nlet p');
      const builtIn = await sweepOf(`logisticRegression(${data}, regularization: a, batch: 0)`);
      const written = await sweepOf('own(a)', logistic);
      assert.deepEqual(numbersOf(written, ...LOSSES), numbersOf(builtIn, ...LOSSES));
      assert.equal(written.answer?.sentences?.[0].text, builtIn.answer?.sentences?.[0].text);
    });

  it('changes no training, and its absence gets a warning', async () => {
    const marked = await sweepOf('own(a)', problemWith(`${ERROR} + penalty(a * dot(w, w))`));
    const plain = await sweepOf('own(a)', problemWith(`${ERROR} + a * dot(w, w)`));
    assert.deepEqual(numbersOf(marked, 'loss', 'gradientNorm'), numbersOf(plain, 'loss', 'gradientNorm'));
    assert.deepEqual([warningOf(marked), warningOf(plain)?.data?.argument], [undefined, 'a']);
  });

  it('is missed in one of two problems whose held-out losses are compared', async () => {
    const warningWith = async (term: string) =>
      warningOf(
        await reportOf(
          problemWith(ERROR).replace('own', 'plain'),
          problemWith(`${ERROR} + ${term}`),
          'train model with sgd(0.05) for 10 steps',
          'vary model = [plain(0), own(0.3)]',
          'minimize validationLoss',
        ),
      );
    assert.deepEqual((await warningWith('a * dot(w, w)'))?.data, { problem: 'own' });
    assert.equal(await warningWith('penalty(a * dot(w, w))'), undefined);
  });

  it('compares by one loss and trains with another, as the warning advises', async () => {
    const huber = 'mean(sqrt((a + 1) ^ 2 + (p - y) ^ 2))';
    const trained = await sweepOf('own(a)', problemWith(huber));
    const advised = await sweepOf('own(a)', problemWith(`${ERROR} + penalty(${huber} - ${ERROR})`));
    assert.deepEqual(numbersOf(advised, 'loss'), numbersOf(trained, 'loss'));
    assert.deepEqual([Boolean(warningOf(trained)), warningOf(advised)], [true, undefined]);
  });

  it("leaves a file's own function or variable of this name as it is", async () => {
    const expected = numbersOf(await sweepOf('own(a)', problemWith(`${ERROR} + a * dot(w, w)`)), ...LOSSES);
    const ofFunction = await sweepOf(
      'own(a)',
      'fn penalty(size: real) = size',
      problemWith(`${ERROR} + penalty(a * dot(w, w))`),
    );
    const ofVariable = await sweepOf(
      'own(a)',
      problemWith(`${ERROR} + penalty`).replace('loss =', 'let penalty = a * dot(w, w)\nloss ='),
    );
    for (const report of [ofFunction, ofVariable]) {
      assert.deepEqual(numbersOf(report, ...LOSSES), expected);
      assert.ok(warningOf(report));
    }
  });

  it('appears in the algorithm box', () =>
    inFolder({ 'a.syncline': problemWith(`${ERROR} + penalty(a * dot(w, w))`) }, async ({ call }) => {
      assert.match((await call(['export', 'a.syncline', 'own', '--format', 'latex'])).stdout, /penalty.*\(a/);
    }));
});

describe('an argument of a written loss', () => {
  const FIT = 'mean((p - labels(data, batch: 0)) ^ 2)';
  const CASES: readonly (readonly [isPart: boolean, loss: string, predictions?: string])[] = [
    [true, 'mean(if abs(p - y) < a then (p - y) ^ 2 else a * abs(p - y))'],
    [true, 'mean(abs(p - y) ^ a)'],
    [true, 'mean((p - a * y) ^ 2)'],
    [true, `${ERROR} + a * mean(p ^ 2)`],
    [true, 'mean((p - y) ^ 2 + a * p ^ 2)'],
    [true, '-mean(y * (1 - exp(-p ^ 2)) ^ a * log(1 + p ^ 2))'],
    [false, ERROR, 'a * (features(data, batch: 0) @ w)'],
    [false, ERROR, 'features(data, batch: 0) @ (a * w)'],
    [false, ERROR, 'features(data, batch: round(a)) @ w'],
    [false, ERROR, '(features(data, batch: 0) / sqrt(mean(features(data, batch: 0) ^ 2))) @ w / a'],
    [false, 'mean(log(1 + exp(p)) - y * p)', 'features(data, batch: 0) @ w / a'],
    [false, `${ERROR} + a * dot(w, w) - stopGradient(a * dot(w, w))`],
    [false, 'mean((p - y) ^ 2 + penalty(a * p ^ 2))'],
    [false, `${ERROR} + a * penalty(dot(w, w)) / 2`],
    [false, `${ERROR} + (if a > 0 then penalty(a * dot(w, w)) else 0)`],
    [false, 'if a > 0 then fit + penalty(a * dot(w, w)) else fit', `features(data, batch: 0) @ w\nlet fit = ${FIT}`],
    [true, `${ERROR} + penalty(dot(w, w)) + a * sum(abs(w))`],
    [true, 'if a > 0 then 2 * fit else fit', `features(data, batch: 0) @ w\nlet fit = ${FIT}`],
  ];

  for (const [isPart, loss, predictions] of CASES)
    it(`is ${isPart ? 'a' : 'no'} part of \`${loss}\`${predictions ? ` with \`p = ${predictions}\`` : ''}`, async () => {
      const text = `${problemWith(loss, predictions)}\nexperiment e { train own(30) with sgd(0.1) for 1 steps }`;
      const [body] = bodiesIn(await anyExperimentOf(text)).keys();
      assert.deepEqual(lossArguments(body), isPart ? ['a'] : []);
    });
});

describe('a written loss that is a sum', () => {
  const notesOf = async (loss: string) =>
    (await reportOf(problemWith(loss), 'train own(0) with sgd(0.001) for 2 steps')).structuredNotes?.filter(
      ({ code }) => code === 'training/summed-loss',
    ) ?? [];

  it('gets a warning beside a test loss on another number of samples, unlike a mean', async () => {
    const [note] = await notesOf('sum((p - y) ^ 2)');
    assert.deepEqual([note.role, note.data], ['warning', { nTraining: 30, nTest: 100 }]);
    assert.deepEqual(await notesOf(`${ERROR} + dot(w, w)`), []);
  });
});
