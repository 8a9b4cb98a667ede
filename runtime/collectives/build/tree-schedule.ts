/**
 * Converts trees that were built step by step into a schedule. The all-gather sends chunk r down tree r in the order of the edges. The
 * reduce-scatter reverses it, from the leaves up: an edge of step s of S is used in step S-1-s, from child to parent.
 */
import type { Network } from '../../api/network.ts';
import type { Paths, Schedule } from '../../api/schedule.ts';
import { withPathsBackwards, withReversePaths } from './reverse-paths.ts';

/** One spanning tree per rank, which is its root. The edges are in the order in which a chunk uses them. */
export interface Trees {
  readonly nRanks: number;
  readonly nSteps: number;
  /** The edges `stepStart[s] .. stepStart[s+1]-1` belong to step s. */
  readonly stepStart: readonly number[];
  /** The tree of each edge. */
  readonly root: Int32Array | Uint16Array;
  /** The path of each edge from parent to child, as an index into `paths`. */
  readonly path: Int32Array | Uint16Array;
  /** The paths 0 .. nLinks-1 are the single links. */
  readonly paths: Paths;
}

/**
 * Every transfer has an explicit path, because the trees were built from paths: the routing of the network does not know which parallel
 * link or switch an edge uses.
 *
 * `reducing` are trees on the `reversedNetwork`, for the reduce-scatter. Without them, it uses the opposite links of `trees`, and the network
 * routes a message whose path has none.
 */
export function treeSchedule(network: Network, trees: Trees, reducing?: Trees): Schedule {
  const { paths, back } = reducing
    ? withPathsBackwards(trees.paths, reducing.paths)
    : withReversePaths(network, trees.paths);
  const tailOf = (p: number): number => network.from[paths.links[paths.start[p]]];
  const headOf = (p: number): number => network.to[paths.links[paths.start[p + 1] - 1]];
  const parentOf = trees.paths.start.subarray(1).map((_, p) => tailOf(p));
  const childOf = parentOf.map((_, p) => headOf(p));
  const up = reducing ?? trees;
  const senderOf = reducing ? back.map(tailOf) : childOf;
  const receiverOf = reducing ? back.map(headOf) : parentOf;
  const emit: Schedule['emit'] = (step, out) => {
    const isGathering = step >= up.nSteps;
    const { stepStart, root, path } = isGathering ? trees : up;
    const own = isGathering ? step - up.nSteps : up.nSteps - 1 - step;
    for (let e = stepStart[own]; e < stepStart[own + 1]; e++) {
      const p = path[e];
      if (isGathering) out.copy(root[e], parentOf[p], childOf[p], 1, p);
      else out.reduce(root[e], senderOf[p], receiverOf[p], 1, back[p]);
    }
  };
  const { nRanks } = trees;
  const nSteps = up.nSteps + trees.nSteps;
  return { nRanks, nChunks: nRanks, nSteps, stepsPerPhase: nSteps / 2, paths, emit };
}
