/** The unlisted topology that keeps the network of a training for all its rounds. */
import { type BoundKind, type Catalog, defineTopology, type TopologyDescriptor } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import type { Network } from '../../api/network.ts';
import { createLruCache } from '../../base/numbers/lru-cache.ts';
import { withClientsBeside } from '../../networks/jobs/clients-beside.ts';
import { fabricOf } from '../../networks/routing/fabric-of.ts';
import { UNLISTED } from '../collective/some-ranks.ts';
import { prepareKind } from '../prepare.ts';
import { required } from './network-history.ts';

/** With spaces, so that no other kind has this name. */
const CACHED_NETWORK = 'cached network';

const MAX_CACHED_NETWORKS = 4;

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
