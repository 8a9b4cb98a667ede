/** Converts a network, and optionally its traffic, to the form in which a record keeps it for charts. */
import type { BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import type { CableSpeed, RecordedNetwork } from '../../api/network-picture.ts';
import { cableClasses, cablesOf, placesOf, sumPerSide } from '../../networks/routing/cables.ts';
import { switchNames } from '../../networks/routing/fabric-of.ts';
import { utilizationPerSide } from '../../networks/routing/utilization.ts';

/** Directed links. Every point stores its network, and a still drawing with more is unreadable. */
export const MAX_RECORDED_LINKS = 40_000;

/** `bytes` are per link, and `time` is the duration of the run in s. `topology` names the switches. */
export function recordedNetwork(
  network: Network,
  bytes?: Float64Array,
  time = 0,
  topology?: BoundKind<TopologyDescriptor>,
): RecordedNetwork {
  const names = topology && switchNames(topology);
  const { nRanks, nSwitches } = network.shape;
  const cables = cablesOf(network);
  const { ends, speedOf, speeds } = cables.columns;
  const classes = cableClasses(cables, network);
  const directions = speedOf.map((speed) => directionOf(speeds[speed]));
  const recorded = {
    nRanks,
    ends,
    classes,
    ...(directions.some(Boolean) && { directions }),
    nSwitches,
    ...(names?.length === nSwitches && { switchNames: names }),
    ...placesOf(network),
  };
  if (!bytes) return recorded;
  const sent = sumPerSide(cables, bytes);
  const used = utilizationPerSide(network, bytes, time, cables);
  const busierSide = (sides: Float64Array): number[] =>
    speedOf.map((_, cable) => Number(Math.max(sides[2 * cable], sides[2 * cable + 1]).toPrecision(10)));
  return { ...recorded, load: busierSide(sent), utilization: busierSide(used) };
}

function directionOf({ forward, back }: CableSpeed): -1 | 0 | 1 {
  if (back === 0) return 1;
  return forward === 0 ? -1 : 0;
}
