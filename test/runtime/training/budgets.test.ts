/** Runs with a budget, and values at an amount of progress, against the trace of every step of a longer run. */
import assert from 'node:assert/strict';
import type { RunRecord, SummaryRecord } from '../../../runtime/api/run.ts';
import { createReport } from '../../../runtime/report/create-report.ts';
import { pick, seededStream } from '../../seeded.ts';
import { cases } from '../../size.ts';
import { reportOf, runOf } from '../report/report-of.ts';

const summaries = (records: readonly RunRecord[]): SummaryRecord[] =>
  records.filter((record) => record.type === 'summary');

const PROBLEM = 'leastSquares(gaussianRegression(samples: 48, features: 3), batch: 2)';
const RARE_FULL_GRADIENT = `optimizer rare() {
  let g = gradientAt(x)
  if step mod 23 == 22 { g = gradientAt(x, batch: 0) }
  x = x - 0.02 * average(g)
}`;
const UNEVEN_RING = `topology uneven {
  node n[4]
  for i in 0 ..< 4 { link n[i] <-> n[(i + 1) mod 4] (bandwidth: (i + 1) * 1 kB/s, latency: 5 ms) }
}`;
const TRAININGS = [
  'sgd(0.02) across workers(4, computeTime: exponential(1 s))',
  'sgd(0.02) across workers(4, computeTime: exponential(1 s), barrier: asynchronous)',
  'sgd(0.02) across workers(4, computeTime: 0.1 s) on uneven using ring',
  'localSgd(0.02, period: 5) across workers(4, computeTime: exponential(10 ms)) on uneven using ring',
  'rare across workers(4, computeTime: exponential(10 ms)) on uneven using ring',
  'rare across workers(4, computeTime: 1 s)',
];
const UNITS = { epochs: 'epochs', wallClock: 's', communicationRounds: 'rounds', bytesUploaded: 'B' } as const;
const READS_ALL = 'let read = epochs + communicationRounds + bytesUploaded / 1 B';

describe('a budget', () => {
  it('ends a run with the last step or round that fits, which equals the beginning of a longer run', async () => {
    const random = seededStream('budgets');
    for (let i = 0; i < cases(60); i++) {
      const training = `train ${PROBLEM} with ${TRAININGS[i % TRAININGS.length]}`;
      const run = async (end: string, ...lines: string[]) =>
        runOf(RARE_FULL_GRADIENT, UNEVEN_RING, `${training} ${end}`, `seed ${i}`, READS_ALL, ...lines);
      const [long] = summaries((await run('for 60 steps', 'measure trace')).records);
      const values = long.trace?.values ?? {};
      const axis = pick(random, Object.keys(UNITS) as (keyof typeof UNITS)[]);
      const used = values[axis] as number[];
      // Step 22 is followed by an unusually large one.
      const near = pick(random, [22, 5 + random.integer(45)]);
      const between = (used[near] + used[near + 1]) / 2;
      const amount = axis === 'communicationRounds' ? used[near] : pick(random, [used[near], between]);
      const stepAt = (position: number): number => {
        const fitting = used.findLastIndex((value) => value <= position * (1 + 1e-9));
        return axis === 'communicationRounds' || axis === 'bytesUploaded' ? used.indexOf(used[fitting]) : fitting;
      };
      // A run that ends within a round must leave time for an average, as at a limit of steps.
      const closes = (step: number): boolean => axis === 'wallClock' && training.includes('localSgd') && step % 5 !== 0;
      const valuesAt = async (step: number) =>
        closes(step)
          ? summaries((await run(`until loss < 1e-30 within ${step} steps`)).records)[0].metrics
          : Object.fromEntries(Object.entries(values).map(([name, all]) => [name, all[step]]));
      let last = stepAt(amount);
      while (closes(last) && Number((await valuesAt(last)).elapsedTime) > amount) last--;
      const expected = await valuesAt(last);
      const hasTarget = axis === 'epochs' || random.integer(2) === 0;
      const end = `${hasTarget ? 'until loss < 1e-30 within' : 'for'} ${amount} ${UNITS[axis]}`;
      const { experiment, records } = await run(end, 'measure trace(every: 4)');
      const [{ metrics, trace }] = summaries(records);
      const where = `${training} ${end}, seed ${i}`;
      assert.equal(metrics.steps, last, where);
      for (const name of ['loss', 'elapsedTime', 'epochs', 'bytesUploaded', 'bytesSent', 'communicationRounds'])
        assert.equal(metrics[name], expected[name], `${name} of ${where}`);
      // A last step with such an average ends later than in the longer run.
      const lastAt = (position: number): number =>
        closes(last) && position < Number(expected.elapsedTime) ? last - 1 : last;
      const ofGrid = trace?.grid?.positions.map((position) => Math.min(stepAt(position), lastAt(position))) ?? [];
      assert.deepEqual(trace?.grid?.steps, ofGrid, where);
      assert.deepEqual(
        trace?.values.loss,
        values.loss.filter((_, step) => (step % 4 === 0 && step <= last) || ofGrid.includes(step)),
        where,
      );
      assert.equal(createReport(experiment, records).rows[0].outcome, hasTarget ? 'missed' : undefined, where);
      assert.equal(metrics.wallClock, hasTarget ? null : metrics.elapsedTime, where);

      const position = `${amount} ${axis === 'wallClock' || axis === 'bytesUploaded' ? UNITS[axis] : ''}`;
      const probed = await run('for 60 steps', `let value = loss[${axis}: ${position}]`);
      const [row] = createReport(probed.experiment, probed.records).rows;
      assert.deepEqual(
        [row.value, row.loss, row.wallClock],
        [values.loss[stepAt(amount)], long.metrics.loss, long.metrics.wallClock],
        where,
      );
    }
  });

  it('is not exceeded by rounding errors', async () => {
    const { rows } = await reportOf(
      'train quadratic([1]) with sgd(0.01) across workers(2, computeTime: 0.1 s) for 50 s',
    );
    assert.equal(rows[0].steps, 500);
  });

  it('does not count a divergence after its end', async () => {
    // The iterate is multiplied by -9 in each step, and exceeds 1e8 in the ninth.
    const { rows } = await reportOf(
      'train quadratic([1]) with sgd(10) across workers(2, computeTime: 1 s) for t',
      'vary t = [8.5 s, 9 s]',
    );
    assert.deepEqual(
      rows.map(({ steps, diverged }) => [steps, diverged]),
      [
        [8, 0],
        [9, 1],
      ],
    );
  });

  it('is reported if it can never be used up', async () => {
    const silent = 'optimizer silent() { x = x - 0.1 * gradientAt(x) }';
    const { failures } = await reportOf(silent, 'train quadratic([1]) with silent across workers(2) for 30 rounds');
    assert.match(failures[0].message, /budget of 30 rounds is never used up/);
  });
});
