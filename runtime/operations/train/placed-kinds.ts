/** The unlisted topologies that run a collective of a training as a placed job. */
import { type BoundKind, type Catalog, defineTopology, type TopologyDescriptor } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import type { Network } from '../../api/network.ts';
import { createLruCache } from '../../base/numbers/lru-cache.ts';
import { withClientsBeside } from '../../networks/jobs/clients-beside.ts';
import { withSharedLinks } from '../../networks/jobs/fallback-paths.ts';
import { placedCluster, placedNetwork, placedShape, placedVertices } from '../../networks/jobs/placed-network.ts';
import { fabricOf } from '../../networks/routing/fabric-of.ts';
import { prepareKind } from '../prepare.ts';
import { required } from './network-history.ts';

/** With spaces, so that no other kind has these names. */
const SOME_RANKS = 'some ranks';
const CACHED_NETWORK = 'cached network';

export const UNLISTED = { summary: '', doc: '', cites: [], examples: [] };

const MAX_CACHED_NETWORKS = 4;

/** With `keepsRoutes`, messages take the routes of `network`, which rules out the fast paths of symmetric schedules. */
export const withRanks = (network: KindValue, ranks: readonly number[], keepsRoutes: boolean): KindValue => ({
  category: 'topology',
  kind: SOME_RANKS,
  label: network.label,
  args: { network, ranks, keepsRoutes, sharing: [], forwards: false },
});

/** For a result of `withRanks`. `sharing`: by link, among how many collectives its bandwidth is divided. */
export const withSharing = (placed: KindValue, sharing: readonly number[]): KindValue => ({
  ...placed,
  args: { ...placed.args, sharing },
});

/** The same job with idle ranks that forward like switches; `undefined` if that changes nothing. */
export const withForwarding = (placed: KindValue): KindValue | undefined =>
  placed.kind === SOME_RANKS && !placed.args.forwards
    ? { ...placed, args: { ...placed.args, forwards: true } }
    : undefined;

/**
 * The same network, checked and built once for all rounds. Merged switches stay merged, so that links have the numbers
 * that the clock uses. For `beside`, see `withClientsBeside`.
 */
export const cachedNetwork = (topology: KindValue, beside: readonly number[] = []): KindValue => ({
  category: 'topology',
  kind: CACHED_NETWORK,
  label: topology.label,
  args: { json: JSON.stringify({ topology, beside }) },
});

export const someRanks = defineTopology({
  ...UNLISTED,
  name: SOME_RANKS,
  params: {
    network: { kind: 'kind', of: 'topology', doc: '' },
    ranks: { kind: 'count', list: true, doc: '' },
    keepsRoutes: { kind: 'boolean', doc: '' },
    forwards: { kind: 'boolean', doc: '' },
    sharing: { kind: 'count', list: true, doc: '' },
  },
  fabric: ({ network, ranks, keepsRoutes }) =>
    keepsRoutes ? { vertices: placedVertices(network.descriptor.shape(network.values), ranks) } : undefined,
  shape: ({ network, ranks }) => placedShape(network.descriptor.shape(network.values), ranks),
  cluster: ({ network, ranks, sharing }) =>
    sharing.length > 0 ? undefined : placedCluster(network.descriptor.cluster?.(network.values), ranks),
  build({ network, ranks, sharing, forwards }) {
    const job = placedNetwork(network.descriptor.build(network.values), ranks);
    const placed = forwards ? { ...job, placement: undefined } : job;
    return sharing.length === 0 ? placed : withSharedLinks(placed, sharing);
  },
});

interface Built {
  readonly kind: BoundKind<TopologyDescriptor>;
  readonly network: Network;
  readonly hasClients: boolean;
}

export function cachedNetworkKind(catalog: Catalog): TopologyDescriptor {
  const cache = createLruCache<Built>(MAX_CACHED_NETWORKS, () => 1);
  const built = (json: string): Built =>
    cache.get(json, () => {
      const { topology, beside } = JSON.parse(json) as { topology: KindValue; beside: readonly number[] };
      const kind = required(prepareKind(catalog, 'topology', topology));
      const network = kind.descriptor.build(kind.values);
      const hasClients = beside.length > 0;
      return { kind, hasClients, network: hasClients ? withClientsBeside(network, beside) : network };
    });
  return defineTopology({
    ...UNLISTED,
    name: CACHED_NETWORK,
    params: { json: { kind: 'text', doc: '' } },
    fabric: ({ json }) => ({ routing: fabricOf(built(json).kind).routing }),
    shape: ({ json }) => built(json).network.shape,
    cluster({ json }) {
      const { kind, hasClients } = built(json);
      return hasClients ? undefined : kind.descriptor.cluster?.(kind.values);
    },
    build: ({ json }) => built(json).network,
  });
}
