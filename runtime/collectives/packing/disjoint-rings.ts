/** A backtracking search for a given number of rings over direct links, each of which has room for only some rings. */
import type { Network } from '../../api/network.ts';
import type { PackedRing } from './pack-rings.ts';

/** About 20 ms. The six rings of a DGX-1 need a small part of it. */
const MAX_STEPS = 50_000;

/** `capacity`: per link, the number of rings that may use it. Returns `undefined` if the search finds no such rings. */
export function disjointRings(
  network: Network,
  nRings: number,
  capacity: Int32Array,
): readonly PackedRing[] | undefined {
  const { shape, from, to, outStart, outLinks } = network;
  const { nRanks } = shape;
  const room = capacity.slice();
  const chosen: number[] = [];
  let nSteps = 0;

  /** One link to each rank that may follow, with the emptiest links first. */
  function nextLinks(rank: number, isVisited: Uint8Array): readonly number[] {
    const isLast = chosen.length % nRanks === nRanks - 1;
    const mayFollow = (next: number): boolean => (isLast ? next === 0 : next > 0 && next < nRanks && !isVisited[next]);
    const links: number[] = [];
    for (let port = outStart[rank]; port < outStart[rank + 1]; port++) {
      const link = outLinks[port];
      if (room[link] > 0 && mayFollow(to[link]) && links.every((lane) => to[lane] !== to[link])) links.push(link);
    }
    return links.sort((a, b) => room[b] - room[a]);
  }

  function extend(rank: number, isVisited: Uint8Array): boolean {
    if (chosen.length === nRings * nRanks) return true;
    for (const link of nextLinks(rank, isVisited)) {
      if (nSteps++ > MAX_STEPS) return false;
      const next = to[link];
      room[link]--;
      isVisited[next] = 1;
      chosen.push(link);
      if (extend(next, next === 0 ? new Uint8Array(nRanks) : isVisited)) return true;
      chosen.pop();
      isVisited[next] = 0;
      room[link]++;
    }
    return false;
  }

  if (!extend(0, new Uint8Array(nRanks))) return undefined;
  return Array.from({ length: nRings }, (_, nth) => {
    const links = chosen.slice(nth * nRanks, (nth + 1) * nRanks);
    return { ranks: links.map((link) => from[link]), paths: links.map((link) => [link]) };
  });
}
