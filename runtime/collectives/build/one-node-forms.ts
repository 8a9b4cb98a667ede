/**
 * A faster dimension makes the lines of a grid look like nodes, between which a library pays the latency of a network.
 * So it also plans for the grid as one node, as it does with equal cables, and the faster schedule runs.
 */
import type { Network } from '../../api/network.ts';
import { type Arranged, withShapeFacts } from '../../networks/arrange/arrange.ts';

/** Intra-node links are at least this much faster than the NICs of a cluster. */
const FASTER_IN_SERVERS = 4;

const known = new WeakMap<Network, Network>();

/** The additional forms for `forms` of a job on `network`; empty unless it is such a grid. */
export function oneNodeForms(network: Network, forms: readonly Arranged[]): readonly Arranged[] {
  const { grid, nSwitches } = (network.placement?.whole ?? network).shape;
  const withNodes = forms.filter(({ network: { shape } }) => shape.groups && !shape.isOneHost);
  const wiring = grid ?? withNodes[0]?.network.shape.grid;
  if (!wiring || nSwitches > 0 || withNodes.length === 0) return [];
  if (isClusterOfServers(network, wiring.complete === true)) return [];
  return withNodes.map((form) => ({ ...form, network: asOneNode(form.network) }));
}

/** Much faster cables alone are not enough: they also form full meshes, or have another latency. */
function isClusterOfServers({ bandwidth, latency }: Network, hasFullMeshes: boolean): boolean {
  const slowest = bandwidth.reduce((least, speed) => Math.min(least, speed));
  const hasFastLinks = bandwidth.some((speed) => speed >= FASTER_IN_SERVERS * slowest);
  return hasFastLinks && (hasFullMeshes || latency.some((delay) => delay !== latency[0]));
}

function asOneNode(form: Network): Network {
  const found =
    known.get(form) ??
    withShapeFacts(form, {
      groups: undefined,
      partialNodes: undefined,
      ...(!form.shape.grid && { isPartOfGrid: true }),
    });
  known.set(form, found);
  return found;
}
