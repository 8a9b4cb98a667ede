/** How often the answer names a winner among two methods that are equal in distribution, and among two that differ. */
import assert from 'node:assert/strict';
import { sampleMean } from '../../../../runtime/base/numbers/sample-mean.ts';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';
import { searchInThread } from '../../../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { compareScores, type Score } from '../../../../runtime/report/comparison/verdict.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { anyExperimentOf } from '../../../language/experiment-of.ts';
import { seededStream } from '../../../seeded.ts';
import { IS_EXHAUSTIVE, itLong } from '../../../size.ts';
import { reportOf } from '../report-of.ts';

const TRIALS = 200;

/** They use different halves of one normal vector. */
const EQUAL_METHODS = `
optimizer A(lr: positive) {
  let e = normal(2 * dimension)
  x = x - lr * (gradient + 0.5 * reshape(e, dimension))
}
optimizer B(lr: positive) {
  let e = normal(2 * dimension)
  x = x - lr * (gradient + 0.5 * vector([e[4], e[5], e[6], e[7]]))
}`;

const train = (rest: string): string => `train quadratic([1, 1, 0.5, 0.5]) with m ${rest}`;
const METHODS = 'vary m = [A(0.3), B(0.3)]';
const FIXED = [train('for 20 steps'), METHODS];
const TUNED = [train('for 20 steps'), 'vary m = [A(lr), B(lr)]'];
const RATES = 'lr = 0.05 .. 0.8 by *2';

const SETUPS: Readonly<Record<string, readonly string[]>> = {
  'one seed': FIXED,
  'five seeds': [...FIXED, 'repeat 5'],
  'some misses': [train('until loss <= 0.03 within 25 steps'), METHODS, 'repeat 5'],
  ...(IS_EXHAUSTIVE && {
    curves: [...FIXED, 'repeat 5', 'chart line(x: step, y: loss, series: m)'],
    'no band': [...FIXED, 'repeat 5', 'chart bar(x: m, y: loss, band: none)'],
    'three seeds and a wide band': [...FIXED, 'repeat 3', 'chart bar(x: m, y: loss, band: std)'],
    'a grid of rates and one seed': [...TUNED, `vary ${RATES}`],
    'a grid of rates and five seeds': [...TUNED, `vary ${RATES}`, 'repeat 5'],
    'a search': [...TUNED, `search ${RATES}`, 'minimize loss'],
  }),
};

/** The winners that answers name without a caveat, in trials with disjoint seeds. */
async function plainWinners(lines: readonly string[]): Promise<readonly unknown[]> {
  const planned = await anyExperimentOf(`${EQUAL_METHODS}\nexperiment e {\n${lines.join('\n')}\n}`);
  const winners = Array.from({ length: TRIALS }, (_, trial) => {
    const experiment = { ...planned, seed: 1000 * trial };
    const records = [...(experiment.search ? searchInThread : runExperiment)(experiment, builtinCatalog)];
    const { text, sentences = [] } = createReport(experiment, records).answer ?? assert.fail('there is no answer');
    const named = sentences.find(({ data }) => data?.winner);
    return text.includes('one seed') ? undefined : named?.data?.winner;
  });
  return winners.filter(Boolean);
}

describe(`of ${TRIALS} comparisons`, () => {
  for (const [name, lines] of Object.entries(SETUPS)) {
    itLong(`of equal methods with ${name}, at most 8 % name a winner without a caveat`, async () => {
      const { length } = await plainWinners(lines);
      assert.ok(length <= 0.08 * TRIALS, `${length} winners`);
    });
  }

  itLong('of different methods, at least 95 % find the winner', async () => {
    const winners = await plainWinners([
      'train quadratic(dimension: 20, condition: 2, noise: 0.5) with m for 30 steps',
      'vary m = [sgd(0.3), sgd(0.36)]',
      'repeat 5',
    ]);
    assert.deepEqual([...new Set(winners)], ['sgd(0.3)']);
    assert.ok(winners.length >= 0.95 * TRIALS, `${winners.length} winners`);
  });
});

describe('errors that span orders of magnitude', () => {
  const scoreOf = (samples: readonly number[]): Score => ({
    value: sampleMean(samples),
    samples,
    nRuns: samples.length,
  });
  const beats = (a: readonly number[], b: readonly number[]): boolean =>
    compareScores(scoreOf(a), scoreOf(b), 'lower').verdict === 'better';

  it('give at most 8 % of lucky winners', () => {
    const random = seededStream('lucky logarithms');
    const nTrials = 2000;
    for (const nSeeds of [2, 3, 5, 10]) {
      for (const decades of [0.5, 2, 6]) {
        // The smallest errors underflow.
        const draw = () =>
          Array.from({ length: nSeeds }, () => 10 ** (decades * random.normal())).map((error) =>
            error < 1e-6 ? 0 : error,
          );
        const { length } = Array.from({ length: nTrials }, () => [draw(), draw()]).filter(
          ([a, b]) => beats(a, b) || beats(b, a),
        );
        assert.ok(length <= 0.08 * nTrials, `${length} winners with ${nSeeds} seeds and ${decades} decades`);
      }
    }
  });

  it('are compared by their logarithms if their means differ tenfold', () => {
    const large = [1e-11, 2e-9, 3e-11, 5e-11];
    assert.ok(beats([1e-17, 0, 4e-17, 2e-18], large));
    assert.ok(
      !beats(
        large.map((error) => error / 5),
        large,
      ),
    );
    assert.ok(!beats([1e-17, -1e-18, 4e-17, 2e-18], large));
  });

  it('fail `significantly`, whose hint leads to a claim that holds', async () => {
    const { comparison, expectations } = await reportOf(
      'optimizer shrink(factor: positive) { x = factor * uniform(1)[0] * x }',
      'train quadratic([1]) with shrink(k) for 20 steps',
      'vary k = [0.5, 1]',
      'repeat 5',
      'expect loss[k: 0.5] < loss[k: 1] significantly',
      'expect mean(log(loss[k: 0.5])) < mean(log(loss[k: 1])) significantly',
    );
    assert.equal(comparison?.criteria[0].conditions[0].winner, 'k = 0.5');
    assert.deepEqual(
      expectations.map(({ passed }) => passed),
      [false, true],
    );
    assert.match(expectations[0].detail, /`mean\(log\(\.\.\.\)\)`/);
  });
});
