/** How the network of a run was read, for its result. */
import type { BoundKind, Catalog, TopologyDescriptor } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import type { Network } from '../../api/network.ts';
import { hashText } from '../../base/text/hash-text.ts';
import { boundKind } from '../../bodies/bind-kinds.ts';
import { type Reading, readNetwork } from '../../networks/reading/read-network.ts';
import { kindContent } from '../content-id.ts';

const ID_LENGTH = 12;

const known = new WeakMap<Network, Map<string, Reading>>();

/** The record of a `network` that is built from `topology`, without its nodes. */
export function readingOf(catalog: Catalog, topology: KindValue, network: Network): Reading {
  const content = kindContent(topology);
  const ofNetwork = known.get(network) ?? new Map<string, Reading>();
  const found = ofNetwork.get(content) ?? {
    ...readNetwork(boundKind(topology, catalog) as BoundKind<TopologyDescriptor>, network),
    id: hashText(content).slice(0, ID_LENGTH),
  };
  known.set(network, ofNetwork.set(content, found));
  return found;
}
