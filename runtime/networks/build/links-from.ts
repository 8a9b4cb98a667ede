/** The links that leave a vertex, in the order in which its topology has added them. */
import type { Network } from '../../api/network.ts';

export const linksFrom = ({ outStart, outLinks }: Network, vertex: number): Int32Array =>
  outLinks.subarray(outStart[vertex], outStart[vertex + 1]);
