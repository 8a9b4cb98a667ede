/** Random networks as lists of cables, their spellings as tables and bodies, and their cut bounds. */
import type { RandomStream } from '../../../../runtime/api/random.ts';
import { pick } from '../../../seeded.ts';

/** GB/s of a cable that is not slow. */
export const USUAL_SPEED = 8;

export interface Cable {
  readonly ends: readonly [string, string];
  /** GB/s */
  readonly speed: number;
  /** µs; 0 if absent. */
  readonly latency?: number;
}

const range = (n: number): number[] => [...Array(n).keys()];

/** A leaf-spine network, two pods, or a graph without switches. Cables are missing, slow or doubled. */
export function randomCables(random: RandomStream, family: number): readonly Cable[] {
  const cables: Cable[] = [];
  const rarity = pick(random, [5, 8, 16]);
  function add(a: string, b: string, isNeeded: boolean): void {
    const fault = ['missing', 'slow', 'doubled'][random.integer(rarity)];
    if (fault === 'missing' && !isNeeded) return;
    const cable: Cable = { ends: [a, b], speed: fault === 'slow' ? pick(random, [1, 4]) : USUAL_SPEED };
    cables.push(...(fault === 'doubled' ? [cable, cable] : [cable]));
  }
  if (family % 3 === 2) {
    for (const b of range(pick(random, [4, 5, 6])))
      for (const a of range(b)) if (a === b - 1 || random.integer(3) === 0) add(`host${a}`, `host${b}`, a === b - 1);
    return cables;
  }
  const hasPods = family % 3 === 1;
  const nLeaves = hasPods ? 4 : pick(random, [2, 3, 4]);
  const nSpines = hasPods ? 2 : pick(random, [2, 3, 4]);
  for (const host of range(2 * nLeaves)) cables.push({ ends: [`host${host}`, `leaf${host >> 1}`], speed: USUAL_SPEED });
  for (const leaf of range(nLeaves))
    for (const spine of range(nSpines))
      add(`leaf${leaf}`, `spine${hasPods ? (leaf & 2) + spine : spine}`, spine === 0 || (leaf + spine) % 4 === 1);
  if (hasPods) for (const spine of range(4)) add(`spine${spine}`, `switch${spine % 2}`, spine !== 3);
  return cables;
}

/**
 * Two racks whose hosts have a cable to each of `nPorts` leaves. Spines or peer links join the leaves, with parallel
 * cables of unequal speed and latency.
 */
export function randomRacks(random: RandomStream, nPorts: number): readonly Cable[] {
  const cables: Cable[] = [];
  function addBundle(a: string, b: string): void {
    for (const _ of range(pick(random, [1, 2, 3])))
      cables.push({ ends: [a, b], speed: pick(random, [1, 4, USUAL_SPEED]), latency: pick(random, latencies) });
  }
  const latencies = pick(random, [
    [0, 5],
    [0, 5, 40_000],
    [20_000, 90_000],
  ]);
  const lacking = random.integer(3) === 0 ? random.integer(4) : -1;
  for (const host of range(4))
    for (const port of range(nPorts - Number(host === lacking)))
      cables.push({ ends: [`host${host}`, `leaf${(host >> 1) * nPorts + port}`], speed: USUAL_SPEED });
  const nSpines = pick(random, [0, 1, 2]);
  for (const leaf of range(2 * nPorts)) {
    for (const spine of range(nSpines)) addBundle(`leaf${leaf}`, `spine${spine}`);
    if (nSpines === 0 && leaf > 0) addBundle(`leaf${leaf - 1}`, `leaf${leaf}`);
  }
  return cables;
}

export function shuffled(random: RandomStream, cables: readonly Cable[]): readonly Cable[] {
  const left = [...cables];
  return cables.map(() => left.splice(random.integer(left.length), 1)[0]);
}

/** Cables with the speed `omitted` get an empty cell. */
export const asTable = (cables: readonly Cable[], omitted?: number): string =>
  [
    'from,to,bandwidth (GB/s),latency (us)',
    ...cables.map(({ ends, speed, latency = 0 }) => `${ends},${speed === omitted ? '' : speed},${latency}`),
  ].join('\n');

/** Hosts come first, as in a table. */
const verticesOf = (cables: readonly Cable[]): string[] => [...new Set(cables.flatMap(({ ends }) => ends))].sort();

const isHost = (name: string): boolean => name.startsWith('host');

export function asBody(name: string, cables: readonly Cable[]): string {
  const vertices = verticesOf(cables);
  const nHosts = vertices.filter(isHost).length;
  const vertex = (end: string): string =>
    isHost(end) ? `host[${end.slice(4)}]` : `hub[${vertices.indexOf(end) - nHosts}]`;
  const links = cables.map(
    ({ ends, speed, latency = 0 }) =>
      `link ${ends.map(vertex).join(' <-> ')} (bandwidth: ${speed} GB/s, latency: ${latency} us)`,
  );
  const switches = vertices.length > nHosts ? `switch hub[${vertices.length - nHosts}]` : '';
  return [`topology ${name} {`, `node host[${nHosts}]`, switches, ...links, '}'].join('\n');
}

/** Each cable as two of half the speed. */
export const inHalves = (cables: readonly Cable[]): readonly Cable[] =>
  cables.flatMap((cable) => range(2).map(() => ({ ...cable, speed: cable.speed / 2 })));

/** s until the cables have delivered `size` GB together. Each delivers nothing before its latency. */
function timeAcross(cables: readonly Cable[], size: number): number {
  let [time, capacity, inFlight] = [Number.POSITIVE_INFINITY, 0, 0];
  for (const { speed, latency = 0 } of cables.toSorted((a, b) => (a.latency ?? 0) - (b.latency ?? 0))) {
    capacity += speed;
    inFlight += speed * latency * 1e-6;
    time = Math.min(time, (size + inFlight) / capacity);
  }
  return time;
}

/** s for 1 GB, from every cut of the vertices that has hosts on both sides. */
export function cutBounds(cables: readonly Cable[]): { readonly allreduce: number; readonly alltoall: number } {
  const vertices = verticesOf(cables);
  const n = vertices.filter(isHost).length;
  const masks = cables.map(({ ends: [a, b] }) => (1 << vertices.indexOf(a)) | (1 << vertices.indexOf(b)));
  const bounds = { allreduce: 0, alltoall: 0 };
  for (let side = 1; side < 2 ** vertices.length; side += 2) {
    let k = 0;
    for (let host = 0; host < n; host++) k += (side >> host) & 1;
    if (k === n) continue;
    const crossing = cables.filter((_, i) => side & masks[i] && ~side & masks[i]);
    bounds.allreduce = Math.max(bounds.allreduce, timeAcross(crossing, 1));
    bounds.alltoall = Math.max(bounds.alltoall, timeAcross(crossing, (k * (n - k)) / n));
  }
  return bounds;
}
