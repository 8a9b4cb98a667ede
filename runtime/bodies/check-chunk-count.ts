/** Refuses an all-reduce from its `chunks` line and a sample of its loops, before millions of transfers are listed. */

import type { Finding } from '../api/issue.ts';
import { MAX_RANGE_MESSAGES } from '../collectives/schedule/range-limit.ts';
import { checkLeastMoves } from '../collectives/schedule/size-limit.ts';
import { type AlgorithmOnNetwork, sampleAlgorithm } from './sample-algorithm.ts';

/** An all-reduce transfers each chunk at least 2 (n - 1) times. Only a body that sends few, long ranges may exceed the limit. */
export function checkChunkCount(algorithm: AlgorithmOnNetwork): Finding | undefined {
  const { statements, shape } = algorithm;
  const index = statements.map((one) => one.do).lastIndexOf('chunks');
  if (index < 0) return undefined;
  const { nChunks = 1 } = sampleAlgorithm({ ...algorithm, statements: statements.slice(0, index + 1) });
  const found = checkLeastMoves({ nRanks: shape.nRanks, nChunks }, 2 * (shape.nRanks - 1));
  if (!found) return undefined;
  const { transfers } = sampleAlgorithm(algorithm);
  // The count is approximate. The proof applies the exact limit.
  if (!transfers || transfers.count <= 2 * MAX_RANGE_MESSAGES) return undefined;
  return { ...found, hint: 'use fewer ranks or fewer chunks', statement: statements[index].at };
}
