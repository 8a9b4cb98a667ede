/** How often the answer names a winner among two methods that are equal in distribution, and among two that differ. */
import assert from 'node:assert/strict';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';
import { searchInThread } from '../../../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { anyExperimentOf } from '../../../language/experiment-of.ts';
import { IS_EXHAUSTIVE, itLong } from '../../../size.ts';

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
