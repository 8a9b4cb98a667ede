/** Builds the charts of plugins for merged shards, because they need all runs. */

import type { Environment } from '../../driver/environment.ts';
import { type Experiment, PLAN_VERSION } from '../../runtime/api/plan.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import { encodeRecord } from '../../runtime/base/records/encode.ts';
import { inOrderOfRuns } from '../../runtime/base/records/in-order.ts';
import { RunCrash } from '../../runtime/host/process/start-run.ts';
import { outsideCharts } from '../../runtime/report/charts/outside-charts.ts';
import { withRunner } from '../with-runner.ts';

/** Returns the records with one more per chart. */
export async function withOutsideCharts(
  records: readonly RunRecord[],
  experiment: Experiment,
  environment: Environment,
): Promise<readonly RunRecord[]> {
  if (outsideCharts(experiment).length === 0) return records;
  const { plugins, interrupt, stderr } = environment;
  const [last] = records.slice(-1);
  const charts: RunRecord[] = [];
  const request = {
    plan: { version: PLAN_VERSION, experiments: [experiment] },
    experiment: experiment.name,
    plugins: plugins.refs,
    finished: records.map(encodeRecord).join(''),
  } as const;
  const onRecord = (record: RunRecord): void => {
    if (record.type !== 'chart') return;
    charts.push(record);
    if (record.message !== undefined) stderr.write(`${experiment.name}: ${record.message}\n`);
  };
  try {
    await withRunner({ ...environment, runsHere: false }, (runner) =>
      runner.run(request, { signal: interrupt, onRecord }),
    );
  } catch (error) {
    if (!(error instanceof RunCrash)) throw error;
    stderr.write(`error: ${experiment.name}: ${error.message}\n`);
  }
  return inOrderOfRuns([...records.slice(0, -1), ...charts, last]);
}
