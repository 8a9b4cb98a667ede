import assert from 'node:assert/strict';
import { mean } from 'simple-statistics';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { intervalOfMean } from '../../runtime/base/expr/intervals.ts';
import { readReport } from '../../runtime/base/records/report-schema.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';
import { anyExperimentOf } from './experiment-of.ts';
import { expectIssues } from './marks.ts';

const TRAIN = 'train softmaxRegression(iris, batch: 4) with sgd(lr: 0.1) across workers(1) for n steps';

async function reportOf(...claims: string[]): Promise<ExperimentReport> {
  const lines = [TRAIN, 'vary n = [10, 100, 101]', 'repeat 10', ...claims.map((claim) => `expect ${claim}`)];
  const experiment = await anyExperimentOf(`experiment e {\n${lines.join('\n')}\n}`);
  return createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
}

describe('a comparison over seeds', () => {
  const [CLOSE, CLEAR] = ['loss[n: 101] < loss[n: 100]', 'loss[n: 100] < loss[n: 10]'];

  it('has the interval of the paired t-test, and keeps its verdict within the noise', async () => {
    const report = await reportOf(CLOSE, CLEAR, 'loss[n: 10] / loss[n: 100] > 1.1', 'median(loss) < 5');
    const [close, clear, ratio, median] = report.expectations;
    const lossesAt = (n: number): number[] => report.rows.filter((row) => row.n === n).map(({ loss }) => Number(loss));
    const gaps = lossesAt(101).map((loss, seed) => loss - lossesAt(100)[seed]);
    assert.ok(Math.abs(Number(close.difference?.value) - mean(gaps)) < 1e-12);
    assert.ok(Math.abs(Number(close.difference?.interval) - intervalOfMean(gaps)) < 1e-12);
    assert.equal(close.passed, true);
    assert.match(close.detail, /; difference -0\.000\d+ ± 0\.000\d+ over 10 seeds, within the noise$/);
    assert.match(clear.detail, /; difference \S+ ± \S+ over 10 seeds$/);
    assert.match(ratio.detail, /^in this experiment; ± \S+ over 10 seeds$/);
    assert.equal(median.difference, undefined);
    assert.deepEqual(readReport(JSON.parse(JSON.stringify(report)))?.expectations, report.expectations);
  });

  it('fails within the noise with `significantly`, also behind `and`, `or` and `not`', async () => {
    const claims = [CLOSE, CLEAR, `${CLEAR} and ${CLOSE}`, `${CLOSE} or ${CLEAR}`, 'not loss[n: 101] > loss[n: 100]'];
    const { expectations } = await reportOf(...claims.map((claim) => `${claim} significantly`));
    assert.deepEqual(
      expectations.map(({ passed }) => passed),
      [false, true, false, true, false],
    );
  });

  it('counts the points that are within the noise', async () => {
    const { expectations } = await reportOf('loss[n: 101] < loss significantly where n < 101');
    assert.match(expectations[0].detail, /at n = 100; .*; within the noise at 1 of 2 points$/);
  });

  it('cannot be significant without seeds or means', () =>
    expectIssues(`
      let significantly = 10
      experiment once {
        train quadratic(2) with sgd(lr: 0.1) for significantly steps
        expect loss < 1 significantly
        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ expect/significance
        expect median(loss) < 1 significantly
               ^^^^^^^^^^^^ warning result/no-effect
                                ^^^^^^^^^^^^^ expect/significance
        expect loss == 1 significantly
                         ^^^^^^^^^^^^^ expect/significance
      }
      experiment hashed {
        alltoall 16 MB on leafSpine(4, 4, spines, bandwidth: 1 GB/s) using direct
        routes ecmp
        repeat 10
        vary spines = [3, 4]
        expect time[spines: 4] < time[spines: 3] significantly
      }
      experiment exact {
        allreduce 1 MiB on h100(1) using ring
        expect time < 1 s significantly
                          ^^^^^^^^^^^^^ expect/significance
      }`));
});
