/** Initial iterates of methods with one iterate per worker. */
import { newVector } from '../../api/device/vectors.ts';
import type { Setting } from '../../api/method.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import { temporaryStreamsOf } from './workers/temporary-streams.ts';

/** Whether each worker has its own first iterate. */
export const startsApart = ({ role, hasOwnStarts = false }: Pick<ProblemFacts, 'role' | 'hasOwnStarts'>): boolean =>
  hasOwnStarts || role === 'consensus' || role === 'density';

/**
 * nWorkers x dimension. All workers start where a run with one worker starts. For consensus problems, each draws its initial value from its
 * own stream. `rows` must be all zeros.
 */
export function startRows(
  { problem, facts, nWorkers, stream }: Setting,
  rows: Float64Array = newVector(nWorkers * problem.dimension),
): Float64Array {
  const n = problem.dimension;
  const passing = temporaryStreamsOf(stream);
  for (let worker = 0; worker < nWorkers; worker++) {
    const row = rows.subarray(worker * n, (worker + 1) * n);
    if (worker === 0) problem.start(row, stream('start'), worker);
    else if (facts.role === 'consensus') problem.start(row, passing('start', worker), worker);
    else row.set(rows.subarray(0, n));
  }
  return rows;
}
