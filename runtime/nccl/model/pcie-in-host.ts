/** Whether the GPUs of one host depend on PCIe, and the bandwidth that it leaves for rings. */
import type { Network } from '../../api/network.ts';
import { createFlowGraph } from '../../collectives/trees/flow-graph.ts';
import { linksFrom } from '../../networks/build/links-from.ts';

/** Faster switches are NVSwitches, and not PCIe 5.0 with 16 lanes of 4 GB/s. In B/s. */
export const FASTEST_PCIE = 70e9;

/** `false` if links between GPUs and NVSwitches connect all ranks. */
export function needsPcie(network: Network): boolean {
  const { shape, to, nOtherRanks = 0, rated = network.bandwidth } = network;
  const reached = new Set([0]);
  for (const vertex of reached) {
    for (const link of linksFrom(network, vertex)) {
      const isDirect = Math.max(vertex, to[link]) < shape.nRanks + nOtherRanks;
      // One slow cable does not turn an NVSwitch into PCIe.
      const isSwitched = [vertex, to[link]].some(
        (end) => end >= shape.nRanks + nOtherRanks && isNvswitch(network, rated, end),
      );
      if (isDirect || isSwitched) reached.add(to[link]);
    }
  }
  return [...reached].filter((vertex) => vertex < shape.nRanks).length < shape.nRanks;
}

const isNvswitch = (network: Network, speeds: Float64Array, vertex: number): boolean =>
  linksFrom(network, vertex).some((link) => network.to[link] < network.shape.nRanks && speeds[link] > FASTEST_PCIE);

/** B/s of the narrowest cut between ranks, such as the link between two sockets. Every ring crosses it. */
export function narrowestCutBandwidth({ shape, from, to, bandwidth }: Network): number {
  const graph = createFlowGraph(shape.nRanks + shape.nSwitches);
  for (const link of from.keys()) graph.add(from[link], to[link], bandwidth[link]);
  graph.supply[0] = Number.POSITIVE_INFINITY;
  let narrowest = bandwidth.reduce((sum, speed) => sum + speed, 0);
  for (let rank = 1; rank < shape.nRanks; rank++) narrowest = graph.flow(rank, narrowest);
  return narrowest;
}
