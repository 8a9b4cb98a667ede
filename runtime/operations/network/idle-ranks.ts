/** The ranks of a network on which neither the job of a run nor a job beside it is placed. */
import type { Catalog } from '../../api/descriptor.ts';
import type { RecordedNetwork } from '../../api/network-picture.ts';
import type { RunSpec } from '../../api/run.ts';
import { fabricOf } from '../../networks/routing/fabric-of.ts';
import { prepareKind } from '../prepare.ts';

/** `network` is the whole network, not only the placed part. */
export function withIdleRanks<Drawn extends Pick<RecordedNetwork, 'nRanks' | 'idleRanks'>>(
  network: Drawn,
  spec: RunSpec,
  catalog: Catalog,
): Drawn {
  const idle = new Set(Array.from({ length: network.nRanks }, (_, rank) => rank));
  const neighbours = ('beside' in spec && spec.beside) || [];
  for (const { topology } of [spec, ...neighbours]) {
    const kind = topology && prepareKind(catalog, 'topology', topology);
    if (!kind?.ok) return network;
    const { vertices } = fabricOf(kind.value);
    if (!vertices) return network;
    const { nRanks } = kind.value.descriptor.shape(kind.value.values);
    for (const rank of vertices.subarray(0, nRanks)) idle.delete(rank);
  }
  return idle.size > 0 ? { ...network, idleRanks: [...idle] } : network;
}
