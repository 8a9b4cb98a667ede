/** The unlisted topology that runs the collective of a group as a placed job. */
import { type Catalog, defineTopology } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import { withSharedLinks } from '../../networks/jobs/fallback-paths.ts';
import { placedCluster, placedGroup, placedShape, placedVertices } from '../../networks/jobs/placed-network.ts';

/** With a space, so that no other kind has this name. */
const SOME_RANKS = 'some ranks';

export const UNLISTED = { summary: '', doc: '', cites: [], examples: [] };

/** With `keepsRoutes`, messages take the routes of `network`, which rules out the fast paths of symmetric schedules. */
export const withRanks = (network: KindValue, ranks: readonly number[], keepsRoutes: boolean): KindValue => ({
  category: 'topology',
  kind: SOME_RANKS,
  label: network.label,
  args: { network, ranks, keepsRoutes, sharing: [], busyRanks: [], forwards: false },
});

/** For a result of `withRanks` that is one of several groups. `busyRanks` are the ranks of all of them. */
export const withBusyRanks = (placed: KindValue, busyRanks: readonly number[]): KindValue => ({
  ...placed,
  args: { ...placed.args, busyRanks },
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

export const someRanks = defineTopology({
  ...UNLISTED,
  name: SOME_RANKS,
  params: {
    network: { kind: 'kind', of: 'topology', doc: '' },
    ranks: { kind: 'count', list: true, doc: '' },
    keepsRoutes: { kind: 'boolean', doc: '' },
    forwards: { kind: 'boolean', doc: '' },
    busyRanks: { kind: 'count', list: true, doc: '' },
    sharing: { kind: 'count', list: true, doc: '' },
  },
  fabric: ({ network, ranks, keepsRoutes }) =>
    keepsRoutes ? { vertices: placedVertices(network.descriptor.shape(network.values), ranks) } : undefined,
  shape: ({ network, ranks }) => placedShape(network.descriptor.shape(network.values), ranks),
  cluster: ({ network, ranks, sharing }) =>
    sharing.length > 0 ? undefined : placedCluster(network.descriptor.cluster?.(network.values), ranks),
  build({ network, ranks, busyRanks, sharing, forwards }) {
    const job = placedGroup(network.descriptor.build(network.values), ranks, busyRanks);
    const placed = forwards ? { ...job, placement: undefined } : job;
    return sharing.length === 0 ? placed : withSharedLinks(placed, sharing);
  },
});

export const withSomeRanks = (catalog: Catalog): Catalog => ({
  ...catalog,
  find: ((category, name) =>
    category === 'topology' && name === SOME_RANKS ? someRanks : catalog.find(category, name)) as Catalog['find'],
});
