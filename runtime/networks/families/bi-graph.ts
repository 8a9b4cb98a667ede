/** Shape and links of BiGraphs. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { addCable } from '../build/cable.ts';
import { buildNetwork } from '../build/network-builder.ts';
import type { TrunkedLinks } from './trunked-links.ts';

export interface BiGraph {
  readonly nodesPerSwitch: number;
  readonly switches: number;
}

export function biGraphShape({ nodesPerSwitch, switches }: BiGraph): NetworkShape {
  const nRanks = nodesPerSwitch * switches;
  const half = Math.floor(switches / 2);
  const nTrunks = half * (switches - half);
  return {
    nRanks,
    nSwitches: switches,
    nLinks: 2 * nRanks + 2 * nTrunks,
    spread: 'destinationSwitch',
    groups: { size: nodesPerSwitch },
    diameter: switches > 1 ? (switches > 2 ? 4 : 3) : nodesPerSwitch > 1 ? 2 : 0,
  };
}

export function buildBiGraph(form: BiGraph, { bandwidth, latency, trunkLatency, interfaces }: TrunkedLinks): Network {
  const { nodesPerSwitch, switches } = form;
  const shape = biGraphShape(form);
  const { nRanks } = shape;
  const half = Math.floor(switches / 2);
  return buildNetwork(shape, interfaces, (link) => {
    for (let rank = 0; rank < nRanks; rank++) {
      addCable(link, rank, nRanks + Math.floor(rank / nodesPerSwitch), bandwidth, latency, 'host');
    }
    for (let lower = 0; lower < half; lower++) {
      for (let upper = half; upper < switches; upper++) {
        addCable(link, nRanks + lower, nRanks + upper, bandwidth, trunkLatency, 'fabric');
      }
    }
  });
}
