/**
 * Detects whether a point takes about as long as the previous one. A worker thread cannot send while a point runs, so
 * it must send finished results before a point that may take long. Since sending takes a fifth of the time of a cheap
 * point, results of points with similar cost are sent together.
 */
import { isOperation } from '../../api/operations.ts';
import type { RunSpec } from '../../api/run.ts';

/**
 * Call the result before each point. It returns whether the point certainly takes about as long as the previous one.
 */
export function createSimilarCost(): (spec: RunSpec) => boolean {
  let last: RunSpec | undefined;
  return (spec) => {
    const before = last;
    last = spec;
    // The duration of a training run is unknown.
    if (!isOperation('allreduce', spec) || !isOperation('allreduce', before)) return false;
    const { topology, algorithm, engine, collective, size } = before;
    return (
      spec.topology === topology &&
      spec.algorithm === algorithm &&
      spec.collective === collective &&
      !spec.across &&
      spec.engine === engine &&
      spec.size <= 2 * size
    );
  };
}
