/** A single search has no shards, unlike the searches for the points of `vary` lines. `run --shard` and `submit` refuse it before anything starts. */
import { UsageError } from '../../driver/environment.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import { countPoints } from '../../runtime/base/expr/grid.ts';
import { variedAxes } from '../../runtime/base/expr/searched-axes.ts';

/** The independent parts of an experiment: its searches, or its runs. */
export const countParts = (experiment: Experiment): number =>
  experiment.search ? countPoints(variedAxes(experiment)) : countPoints(experiment.axes) * experiment.repeat;

/** @throws UsageError */
export function refuseSearches(experiments: readonly Experiment[]): void {
  const searching = experiments.find((one) => one.search && countParts(one) === 1);
  if (!searching) return;
  const other = experiments.find(({ search }) => !search);
  const why = 'each run of a search depends on the earlier ones';
  const instead = `run it in one piece with --jobs${other ? `, and name another experiment here, such as \`${other.name}\`` : ''}`;
  throw new UsageError(`\`${searching.name}\` cannot be split into shards: ${why}; ${instead}`);
}
