/** The ranks of a collective among some workers, such as the servers and clients of a round of federated learning. */

import type { AlgorithmDescriptor, BoundKind, PlainValue } from '../../api/descriptor.ts';
import type { Finding } from '../../api/issue.ts';
import { isErrorFinding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';
import { shapeOfAnyRanks } from '../../networks/jobs/placed-network.ts';

export interface Participants {
  /** The ranks of the whole network that are servers of the algorithm. They take part in every round. */
  readonly servers: readonly number[];
  /** Number of further ranks that take part. */
  readonly nOthers: number;
  /** Arguments of the algorithm that change, because they name ranks of the whole network. */
  readonly args: Readonly<Record<string, PlainValue>>;
  /** The ranks of a round in the order that the algorithm sees. `others` are indices among the ranks that are no servers. */
  ranksWith(others: Iterable<number>): readonly number[];
  /** Why the algorithm cannot run on every choice of so many ranks. */
  readonly unfit?: Finding;
}

export function participantsOf(
  { descriptor, values }: BoundKind<AlgorithmDescriptor>,
  shape: NetworkShape,
  nOthers: number,
): Participants {
  const servers = descriptor.servers?.(values, shape.nRanks) ?? [];
  const own = {
    ...shapeOfAnyRanks(shape, servers.length + nOthers),
    ...(shape.groups && { groups: { size: 1 } }),
  };
  const errorWith = (args: Participants['args']): Finding | undefined =>
    descriptor.requires(own, { ...values, ...args }).find(isErrorFinding);
  const { param = '' } = errorWith({}) ?? {};
  const usual = servers.length > 0 && descriptor.params[param]?.list ? descriptor.params[param].default : undefined;
  const args = usual === undefined ? {} : { [param]: usual };
  const places = descriptor.servers?.({ ...values, ...args }, own.nRanks) ?? [];
  const ascending = servers.toSorted((a, b) => a - b);
  const otherRank = (index: number): number =>
    ascending.reduce((rank, server) => (server <= rank ? rank + 1 : rank), index);
  return {
    servers,
    nOthers,
    args,
    unfit: errorWith(args),
    ranksWith(others) {
      const drawn = Array.from(others, otherRank).reverse();
      return Array.from({ length: own.nRanks }, (_, place) => servers[places.indexOf(place)] ?? drawn.pop());
    },
  };
}
