/**
 * A greedy all-gather, event by event: each free link carries a chunk that its source has and its destination needs, the rarest one first.
 * This is the matching on the time-expanded network of TACOS (Won et al., 2024), which selects chunks at random instead.
 */
import type { Network } from '../../../api/network.ts';
import { createPathList, type Trees } from '../../../collectives/index.ts';
import { createChunkSets } from './chunk-sets.ts';
import type { Regions } from './fast-regions.ts';
import { createFreePaths } from './free-paths.ts';

export interface MatchRule {
  /** Order in which free links select their chunks: by number, or links with the fewest possible chunks first. */
  readonly order: 'byNumber' | 'scarceFirst';
  /**
   * When a link is free again: after the bytes of its chunk have been sent, or when the chunk has arrived. With `arrival`, equal links all
   * select at the same times, and know which chunks have arrived.
   */
  readonly freeAfter: 'bytes' | 'arrival';
  /** Keeps slow links for the chunks that cannot arrive over fast ones. */
  readonly regions?: Regions;
  /** Slow links, 1 for each, that stay idle unless their chunk arrives by the `deadline`, in s. */
  readonly spare?: { readonly links: Uint8Array; readonly deadline: number };
}

export interface Matching {
  /** One tree per chunk, with edges in the order of their start. */
  readonly trees: Trees;
  /** s, arrival of the last chunk. */
  readonly time: number;
  /** Whether every chunk took the same time and occupied its links during this time. All steps are then rounds of equal length. */
  readonly isLockstep: boolean;
}

const NOTHING: readonly number[] = [];

/** `chunkSize` in bytes; each rank has one chunk. @throws an error with a message for the user if a rank cannot be reached. */
export function matchLinks(
  network: Network,
  chunkSize: number,
  { order, freeAfter, regions, spare }: MatchRule,
): Matching {
  const { from, to, bandwidth, latency } = network;
  const { nRanks: n, nLinks } = network.shape;
  const nEdges = n * (n - 1);
  const chunks = createChunkSets(n, regions);

  const root = new Int32Array(nEdges);
  const path = new Int32Array(nEdges);
  const stepStart = [0];
  const pathList = createPathList(nLinks);
  /** Chunks on their way: time of arrival, destination and number. */
  const arrivesAt = new Float64Array(nEdges);
  const arrivesIn = new Int32Array(nEdges);
  const arriving = new Int32Array(nEdges);
  let nArriving = 0;
  const freeAt = new Float64Array(nLinks);
  const nChoices = new Int32Array(nLinks);
  /** s, time to send a chunk on each link. */
  const onWire = Float64Array.from(bandwidth, (each) => chunkSize / each);
  const firstLinks = Array.from(from.keys()).filter((link) => from[link] < n);
  let nAdded = 0;
  let now = 0;
  let last = 0;
  let [shortest, longest] = [Infinity, 0];

  /** Times with a smaller difference are treated as equal, because of rounding. */
  const sameMoment = (1e-9 * chunkSize) / bandwidth.reduce((a, b) => Math.max(a, b), 1);
  const isTooLate = (link: number) => spare?.links[link] === 1 && now + latency[link] + onWire[link] > spare.deadline;
  const isFree = (link: number) => freeAt[link] <= now + sameMoment && !isTooLate(link);
  const ways = createFreePaths(network, isFree);

  while (nAdded < nEdges) {
    land();
    for (const link of inOrder()) if (isFree(link)) take(link);
    if (nAdded > stepStart[stepStart.length - 1]) stepStart.push(nAdded);
    now = nextMoment();
  }
  const nSteps = stepStart.length - 1;
  const isLockstep = freeAfter === 'arrival' && longest <= shortest + sameMoment;
  return { trees: { nRanks: n, nSteps, stepStart, root, path, paths: pathList.finish() }, time: last, isLockstep };

  function land(): void {
    let nLeft = 0;
    for (let i = 0; i < nArriving; i++) {
      if (arrivesAt[i] <= now + sameMoment) {
        chunks.arrive(arrivesIn[i], arriving[i]);
        continue;
      }
      arrivesAt[nLeft] = arrivesAt[i];
      arrivesIn[nLeft] = arrivesIn[i];
      arriving[nLeft++] = arriving[i];
    }
    nArriving = nLeft;
  }

  function inOrder(): readonly number[] {
    const free = firstLinks.filter(isFree);
    if (order === 'byNumber') return free;
    for (const link of free) nChoices[link] = to[link] < n ? chunks.countWanted(from[link], to[link]) : 0;
    return free.sort((a, b) => nChoices[a] - nChoices[b] || a - b);
  }

  /** Sends a chunk over a link, and through further links if it leads to a switch. */
  function take(link: number): void {
    const src = from[link];
    const behind = to[link] < n ? NOTHING : ways.find(src, to[link], (dst) => chunks.countWanted(src, dst) > 0);
    const dst = to[behind.length > 0 ? behind[behind.length - 1] : link];
    const chunk = dst < n ? chunks.rarest(src, dst) : -1;
    if (chunk < 0) return;
    chunks.send(dst, chunk);
    let arrival = now + latency[link];
    let slowest = onWire[link];
    for (const hop of behind) {
      slowest = Math.max(slowest, onWire[hop]);
      arrival += latency[hop];
    }
    arrival += slowest;
    shortest = Math.min(shortest, arrival - now);
    longest = Math.max(longest, arrival - now);
    freeAt[link] = freeAfter === 'arrival' ? arrival : now + onWire[link];
    for (const hop of behind) freeAt[hop] = freeAfter === 'arrival' ? arrival : now + onWire[hop];
    last = Math.max(last, arrival);
    arrivesAt[nArriving] = arrival;
    arrivesIn[nArriving] = dst;
    arriving[nArriving++] = chunk;
    root[nAdded] = chunk;
    path[nAdded++] = behind.length === 0 ? link : pathList.add(link, behind);
  }

  function nextMoment(): number {
    const next = Math.min(
      earliestAfter(arrivesAt, nArriving, now + sameMoment),
      earliestAfter(freeAt, nLinks, now + sameMoment),
    );
    if (next === Infinity && nAdded < nEdges) {
      throw new Error('expected a connected network, found ranks that no chunk can reach');
    }
    return next;
  }
}

/** The earliest of the first `count` times after `now`; infinite if there is none. */
function earliestAfter(times: Float64Array, count: number, now: number): number {
  let earliest = Infinity;
  for (let i = 0; i < count; i++) if (times[i] < earliest && times[i] > now) earliest = times[i];
  return earliest;
}
