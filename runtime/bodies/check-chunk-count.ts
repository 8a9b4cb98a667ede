/** Refuses an all-reduce from its `chunks` line alone, before millions of transfers are listed. */
import type { Finding } from '../api/issue.ts';
import { checkLeastMoves } from '../collectives/schedule/size-limit.ts';
import { type AlgorithmOnNetwork, sampleAlgorithm } from './sample-algorithm.ts';

/** The finding is certain: an all-reduce transfers each chunk at least 2 (n - 1) times. */
export function checkChunkCount(algorithm: AlgorithmOnNetwork): Finding | undefined {
  const { statements, shape } = algorithm;
  const index = statements.map((one) => one.do).lastIndexOf('chunks');
  if (index < 0) return undefined;
  const { nChunks = 1 } = sampleAlgorithm({ ...algorithm, statements: statements.slice(0, index + 1) });
  const found = checkLeastMoves({ nRanks: shape.nRanks, nChunks }, 2 * (shape.nRanks - 1));
  return found && { ...found, hint: 'use fewer ranks or fewer chunks', statement: statements[index].at };
}
