/** A network of ranks that are all connected to one switch by a cable each. Several topologies use it. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { addCable } from './cable.ts';
import { buildNetwork } from './network-builder.ts';
import { reductionShape } from './switch-params.ts';

export function crossbarShape(nRanks: number, inNetworkReduction: boolean, ranksPerNode?: number): NetworkShape {
  const diameter = nRanks > 1 ? 2 : 0;
  const groups = ranksPerNode === undefined ? {} : { groups: { size: ranksPerNode } };
  return { nRanks, nSwitches: 1, nLinks: 2 * nRanks, diameter, ...groups, ...reductionShape(inNetworkReduction) };
}

export interface Cables {
  /** B/s, per direction. */
  readonly bandwidth: number;
  /** s, per cable. A message crosses two cables. */
  readonly latency: number;
  readonly interfaces: number;
}

export function buildCrossbar(shape: NetworkShape, { bandwidth, latency, interfaces }: Cables): Network {
  return buildNetwork(shape, interfaces, (link) => {
    for (let rank = 0; rank < shape.nRanks; rank++) addCable(link, rank, shape.nRanks, bandwidth, latency, 'host');
  });
}
