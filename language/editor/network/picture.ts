/** Converts a network to data for drawing. Vertices get the names of the file. */

import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { KindValue } from '../../../runtime/api/expr.ts';
import type { Network } from '../../../runtime/api/network.ts';
import type { NetworkPicture } from '../../../runtime/api/network-picture.ts';
import { MOST_DRAWN_LINKS } from '../../../runtime/networks/routing/cables.ts';
import { fabricOf, vertexNames } from '../../../runtime/networks/routing/fabric-of.ts';
import { pictureOfNetwork } from '../../../runtime/networks/routing/picture-of.ts';
import { isDeferredTopology } from '../../semantics/values/kind-findings.ts';
import { validKind } from '../../semantics/values/valid-kind.ts';

export type Drawn = { readonly network: Network; readonly picture: NetworkPicture } | { readonly reason: string };

export function pictureOf(topology: KindValue, catalog: Catalog): Drawn {
  if (isDeferredTopology(topology, catalog))
    return { reason: `\`${topology.label}\` takes too long to build while you type; draw it with \`chart network\`` };
  const kind = validKind('topology', topology, catalog);
  if (!kind) return { reason: `\`${topology.label}\` has an error; correct it to see the network` };
  const { descriptor } = kind;
  const values = kind.values;
  const { nRanks, nLinks } = descriptor.shape(values);
  if (nLinks > MOST_DRAWN_LINKS) {
    const found = `${nRanks.toLocaleString('en')} ranks and ${nLinks.toLocaleString('en')} links`;
    return {
      reason: `\`${topology.label}\` has ${found}: up to ${MOST_DRAWN_LINKS.toLocaleString('en')} links are drawn`,
    };
  }
  // Placed ranks are shown on the whole network.
  const { cables, vertices } = fabricOf(kind);
  const network = cables.descriptor.build(cables.values);
  const picture = pictureOfNetwork(
    topology.label,
    network,
    cables.descriptor.vertexName ? vertexNames(cables) : undefined,
  );
  const jobs = vertices && [{ name: 'placed ranks', ranks: [...vertices.subarray(0, nRanks)] }];
  return { network, picture: { ...picture, ...(jobs && { jobs }) } };
}
