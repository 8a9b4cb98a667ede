/** Converts a network to data for drawing. */
import type { Network } from '../../api/network.ts';
import type { NetworkPicture } from '../../api/network-picture.ts';
import { cableClasses, cablesOf, placesOf } from './cables.ts';

/** Without `nameOf`, vertices only have their numbers. */
export function pictureOfNetwork(title: string, network: Network, nameOf?: (vertex: number) => string): NetworkPicture {
  const { nRanks, nSwitches, nLinks } = network.shape;
  const cables = cablesOf(network);
  return {
    ...{ title, nRanks, nSwitches, nLinks },
    ...placesOf(network),
    ...(nameOf && { names: Array.from({ length: nRanks + nSwitches }, (_, vertex) => nameOf(vertex)) }),
    ...cables.columns,
    ...(network.linkClass && { classes: cableClasses(cables, network) }),
  };
}
