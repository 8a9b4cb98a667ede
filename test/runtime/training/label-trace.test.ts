/** `labelTrace` against closed forms, and its independence of the run. `test/torch` compares networks with exact traces. */

import assert from 'node:assert/strict';
import { createStream } from '../../../runtime/base/random/random-stream.ts';
import { createLabelTrace } from '../../../runtime/training/objective/label-trace.ts';
import { withNoteTexts } from '../../note-texts.ts';
import { ALONE } from '../plugins/problems/problem.ts';
import { kindNamed, partsOf, trained } from '../plugins/trained.ts';
import { withTables } from '../plugins/with-tables.ts';

const table = (rows: readonly (readonly number[])[]): string => `a,b,y\n${rows.join('\n')}`;
/** The squared norm of the features is 1 in the first half, and 9 in the second. */
const ROWS = Array.from({ length: 60 }, (_, i) => [i < 30 ? 1 : 0, i < 30 ? 0 : 3, i % 3]);
const { issuesOf, reportOf, runsOf } = withTables({
  'even.csv': table(ROWS),
  'outlier.csv': table([...ROWS, ...ROWS, ...ROWS, [1000, 0, 1]]),
});
const read = (file: string, labels: string): string =>
  `fromCsv("./${file}.csv", label: "y", labels: ${labels}, standardized: false, judged: 0)`;
const READ = 'let flatness = labelTrace';
const textOf = (training: string, ...lines: readonly string[]): string =>
  `experiment e {\ntrain ${training} for 5 steps\n${lines.join('\n')}\n}`;
const traceOf = async (training: string) => Number((await runsOf(textOf(training, READ)))[0].metrics.labelTrace);

function assertWithin(found: number, expected: number, tolerance: number): void {
  assert.ok(Math.abs(found / expected - 1) < tolerance, `${found} against ${expected}`);
}

describe('`labelTrace`', () => {
  it('is the mean squared norm of the features for least squares, however they are divided', async () => {
    const problem = (more: string): string => `leastSquares(${read('even', 'real')}${more}) with sgd(0.01)`;
    assertWithin(await traceOf(problem('')), 5, 0.08);
    assertWithin(await traceOf(`${problem(', batch: 4, split: blocks')} across workers(2)`), 5, 1e-12);
  });

  it('is that norm with the intercept, times 1 - 1 / K for K classes', async () =>
    assertWithin(await traceOf(`softmaxRegression(${read('even', 'classes')}) with sgd(0.1)`), (6 * 2) / 3, 0.08));

  for (const reduction of ['mean', 'sum']) {
    it(`estimates \`gaussNewtonTrace\`, and reports that exact value, for a ${reduction}`, async () => {
      const data = kindNamed('dataset', ['gaussianRegression', { samples: 40, features: 3 }]);
      const kind = kindNamed('problem', ['twoLayerNetwork', { data, hidden: 5, reduction, lambda: 0.1 }]);
      const problem = kind.descriptor.build(kind.values, ALONE);
      const x = new Float64Array(problem.dimension);
      problem.start(x, createStream(1, 0, 'start'));
      const run = { problem, facts: kind.descriptor.facts(kind.values), nWorkers: 1 };
      const estimate = createLabelTrace(kind, run, (purpose) => createStream(1, 0, purpose));
      assertWithin(Number(estimate?.at(x)), Number(problem.gaussNewtonTrace?.(x)), 0.08);
      const training = `twoLayerNetwork(gaussianRegression, reduction: ${reduction}) with sgd(1e-4)`;
      const [{ metrics }] = await runsOf(textOf(training, 'let ratio = labelTrace / gaussNewtonTrace'));
      assert.ok(Number(metrics.labelTrace) > 0 && metrics.labelTrace === metrics.gaussNewtonTrace);
    });
  }

  it('is measured only on request, and changes no other metric', async () => {
    const network =
      'network([dense(4, 5), activation, dropout(0.2), dense(5, 3)], data: iris, batch: 4, sampling: reshuffled)';
    const training = `${network} with labelNoise(0.1, flip: 10%) across workers(2)`;
    const lines = ['let passes = epochs', 'measure trace(every: 2)'];
    const [plain] = await runsOf(textOf(training, ...lines));
    const { labelTrace, ...others } = (await runsOf(textOf(training, ...lines, READ)))[0].metrics;
    assert.ok(Number(labelTrace) > 0);
    assert.deepEqual(others, plain.metrics);
    assert.equal(await traceOf(training), labelTrace);
  });

  it('is not computed for the contours of the loss', () => {
    const data = kindNamed('dataset', ['gaussianRegression', { samples: 40, features: 2 }]);
    const { problem, ...others } = partsOf(['leastSquares', { data }], ['sgd', { lr: 0.01 }]);
    const runWith = (options: Parameters<typeof trained>[2]) => {
      let nGradients = 0;
      const build: typeof problem.descriptor.build = (values, setting) => {
        const built = problem.descriptor.build(values, setting);
        const gradient: typeof built.gradient = (...args) => {
          nGradients++;
          return built.gradient(...args);
        };
        return { ...built, gradient };
      };
      const counting = { ...problem, descriptor: { ...problem.descriptor, build } };
      const { field } = trained({ ...others, problem: counting }, 5, options);
      return { field, nGradients };
    };
    const [field, optionalMetrics] = [{ points: 5 }, ['labelTrace']];
    const [both, onlyField, onlyTrace] = [{ field, optionalMetrics }, { field }, { optionalMetrics }].map(runWith);
    assert.equal(both.field?.label, 'loss');
    assert.deepEqual(both.field, onlyField.field);
    assert.ok(onlyTrace.nGradients > onlyField.nGradients);
    assert.equal(both.nGradients, onlyTrace.nGradients);
  });

  it('warns if a few samples dominate it', async () => {
    for (const file of ['even', 'outlier']) {
      const [{ structuredNotes = [] }] = await runsOf(
        textOf(`leastSquares(${read(file, 'real')}) with sgd(1e-9)`, READ),
      );
      assert.equal(
        structuredNotes.some(({ code }) => code === 'training/noisy-trace'),
        file === 'outlier',
      );
    }
  });

  it('has no value without labels, and the checker and the run say why', async () => {
    const text = textOf('quadratic([1]) with sgd(0.1)', READ);
    assert.match((await issuesOf(text))[0].message, /needs a problem whose labels can be replaced/);
    const { rows, notes } = withNoteTexts(await reportOf(text));
    assert.equal(rows[0].flatness, null);
    assert.match(String(notes), /has no labels/);
  });

  it('yields to a constant of the same name', async () => {
    const { rows } = await reportOf(`let labelTrace = 7\n${textOf('softmaxRegression(iris) with sgd(0.1)', READ)}`);
    assert.equal(rows[0].flatness, 7);
  });
});
