/** Selects one run of each PyTorch model, which checks its metrics at its final weights. */
import { isOperation } from '../api/operations.ts';
import type { Experiment } from '../api/plan.ts';
import type { RunSpec } from '../api/run.ts';
import { usesTorch } from '../api/torch.ts';
import { beforeRun } from '../base/expr/before-run.ts';
import { namesRead } from '../base/expr/walk.ts';
import { withNotes } from '../base/notes/note.ts';
import type { PointResult } from './point-result.ts';

/**
 * It is the first run with each value of the axes that the problem reads, so the choice does not depend on the order in
 * which runs finish. A search that runs its best point again leaves the check to that run.
 */
export function createCheckedRuns(experiment: Experiment, isTrial = false): (point: number, repeat: number) => boolean {
  const { run, columns } = experiment;
  if (isTrial || !isOperation('train', run) || !usesTorch(experiment)) return () => false;
  // Each run of a search is an experiment of its own, and the runs of its best point have later seeds.
  if (experiment.search) return () => true;
  const { grid } = beforeRun(experiment);
  const read = namesRead([run.problem], columns);
  const keyOf = grid.keyBy(grid.axes.map(({ name }) => name).filter((name) => read.has(name)));
  const firsts = new Map<number, number>();
  for (let point = grid.nPoints - 1; point >= 0; point--) firsts.set(keyOf(point), point);
  return (point, repeat) => repeat === 0 && firsts.get(keyOf(point)) === point;
}

/** Only this run gets the notes, also if the stored result of another one has them. */
export function withMetricCheck(spec: RunSpec, runPoint: (spec: RunSpec) => PointResult): PointResult {
  const result = runPoint(isOperation('train', spec) ? { ...spec, checksMetrics: true } : spec);
  return result.ok && result.checkNotes?.length ? withNotes(result, result.checkNotes) : result;
}
