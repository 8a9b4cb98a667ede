import assert from 'node:assert/strict';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { cases } from '../../size.ts';
import { runOf } from './report-of.ts';

const N_SEEDS = cases(40);

/** Counts the seeds with a warning. The loss starts near `offset + 10`. */
async function countWarnings(update: string, offset = 0): Promise<number> {
  const { experiment } = await runOf(
    `problem bowl {\n state x = normal(20)\n loss = ${offset} + sum(x ^ 2) / 2\n}`,
    `optimizer own {\n ${update}\n}`,
    'train bowl with own for 100 steps',
  );
  const answers = Array.from({ length: N_SEEDS }, (_, seed) => {
    return createReport(experiment, [...runExperiment({ ...experiment, seed }, builtinCatalog)]).answer;
  });
  return answers.filter(
    (answer) => answer?.isWarning && answer.sentences?.some(({ code }) => code === 'training/risen'),
  ).length;
}

describe('the warning about a risen loss', () => {
  it('finds a rise of a few per cent, although most steps descend', async () => {
    const update = 'x = x + (if step mod 4 == 3 then 0.02 else -0.003) * gradient + 0.001 * normal(20)';
    assert.equal(await countWarnings(update, 150), N_SEEDS);
  });

  it('finds a noisy run that loses its progress', async () => {
    assert.equal(
      await countWarnings('x = x + (if step < 50 then -0.03 else 0.03) * gradient + 0.01 * normal(20)'),
      N_SEEDS,
    );
  });

  it('finds noise far above the start', async () => {
    assert.equal(await countWarnings('x = x - 0.2 * gradient + 6 * normal(20)'), N_SEEDS);
  });

  it('is absent for a stationary run', async () => {
    // The variance stays 1, because 0.8 ^ 2 + 0.6 ^ 2 = 1.
    assert.equal(await countWarnings('x = x - 0.2 * gradient + 0.6 * normal(20)'), 0);
  });
});
