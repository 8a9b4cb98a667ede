/** Tells why a repeated search reports another best point than its original, although both have the same trials. */

import type { Experiment } from '../../runtime/api/plan.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import { printOnAxis } from '../../runtime/base/expr/axis-values.ts';
import { andList } from '../../runtime/base/text/and-list.ts';
import { type RankedTrial, rankedTrials } from '../../runtime/report/search/rank-trials.ts';
import { triedPoints } from '../../runtime/report/search/trials.ts';

/** A clause, or `undefined` if no best point has moved. Up to version 0.12.0, a search had only one finalist. */
export function movedBestPoints(
  experiment: Experiment,
  original: readonly RunRecord[],
  repeated: readonly RunRecord[],
): string | undefined {
  if (!experiment.search || !original.some(({ type }) => type === 'end')) return undefined;
  const [before, after] = [original, repeated].map((records) =>
    triedPoints(experiment, records).map((trials) => rankedTrials(experiment, trials)),
  );
  const axes = experiment.axes.flatMap((line) => line.axes);
  const textOf = (trial: RankedTrial, other?: RankedTrial): string =>
    axes
      .filter(({ name }) => name in trial.axes && trial.axes[name] !== other?.axes[name])
      .map((axis) => `${axis.name} = ${printOnAxis(trial.axes[axis.name], axis)}`)
      .join(', ');
  const moves = after.flatMap(([best, ...others], i) => {
    const earlier = others.find(({ point, isDropped }) => isDropped && point === before[i][0]?.point);
    return earlier ? `\`${textOf(best)}\` instead of \`${textOf(earlier, best)}\`` : [];
  });
  if (moves.length === 0) return undefined;
  const subject = moves.length === 1 ? 'the best point is' : 'the best points are';
  return `${subject} now ${andList(moves)}, because the two best settings now get the fresh seeds, and the better mean decides`;
}
