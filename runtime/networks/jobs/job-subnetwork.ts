/** Cuts the vertices that a job uses out of its placed network. */
import type { Network } from '../../api/network.ts';
import { type Arranged, inverse } from '../arrange/arrange.ts';
import { buildNetwork } from '../build/network-builder.ts';

/** `kept` begins with all ranks. `vertices` and `links` of the result end with the ones that were left out. */
export function jobSubnetwork(network: Network, kept: readonly number[]): Required<Arranged> {
  const { from, to, bandwidth, latency, interfaces, reducers, rated, isInsideHost, placement } = network;
  const { reduces: _, ...shape } = network.shape;
  const { nRanks } = shape;
  const vertices = followedByOthers(kept, network.outStart.length - 1);
  const numberOf = inverse(vertices);
  const own: number[] = [];
  for (let link = 0; link < from.length; link++) {
    if (Math.max(numberOf[from[link]], numberOf[to[link]]) < kept.length) own.push(link);
  }
  const canReduce = Uint8Array.from(kept.slice(nRanks), (vertex) => reducers?.[vertex - nRanks] ?? 0);
  const reduces = canReduce.includes(1);
  const counts = { nSwitches: kept.length - nRanks, nLinks: own.length };
  const { complete, groups } = placement!.whole.shape;
  const isFullMesh = (complete || groups?.mesh) && counts.nSwitches === 0 && own.length === nRanks * (nRanks - 1);
  const built = buildNetwork(
    { ...shape, ...counts, ...(isFullMesh && { complete: true }), ...(reduces && { reduces: 'some' }) },
    interfaces,
    (add) => {
      for (const link of own)
        add(numberOf[from[link]], numberOf[to[link]], bandwidth[link], latency[link], network.linkClass?.[link]);
    },
  );
  return {
    network: {
      ...built,
      ...(network.fallbackPaths?.kind === 'pcie' && { isPartOfServer: true }),
      ...(reduces && { reducers: canReduce }),
      ...(isInsideHost && { isInsideHost: Uint8Array.from(own, (link) => isInsideHost[link]) }),
      ...(rated && { rated: Float64Array.from(own, (link) => rated[link]) }),
    },
    vertices,
    links: followedByOthers(own, from.length),
  };
}

/** All numbers below `count`, starting with `first`. */
export function followedByOthers(first: readonly number[] | Int32Array, count: number): Int32Array {
  const isListed = new Uint8Array(count);
  for (const number of first) isListed[number] = 1;
  const all = new Int32Array(count);
  all.set(first);
  let next = first.length;
  for (let number = 0; number < count; number++) if (!isListed[number]) all[next++] = number;
  return all;
}
