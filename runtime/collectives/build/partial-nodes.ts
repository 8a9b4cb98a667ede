/** Assigns NICs to the channels of rings and trees if nodes differ in their ranks. */
import type { PartialNodes } from '../../api/network.ts';

/** The two ranks whose NICs connect a node to the next one. */
interface Hop {
  readonly exit: number;
  readonly entry: number;
}

/** The number of rings that share no NIC. */
export const disjointRingCount = (nodes: PartialNodes): number =>
  hopsBetween(nodes).reduce((fewest, { length }) => Math.min(fewest, length), Infinity);

const knownRings = new WeakMap<PartialNodes, readonly (readonly number[])[]>();

/** The ranks of each ring in order. Between two nodes, the rings take the possible hops in turn. */
export function ringsOnPartialNodes(nodes: PartialNodes, nChannels: number): readonly (readonly number[])[] {
  const known = knownRings.get(nodes);
  if (known?.length === nChannels) return known;
  const hops = hopsOfChannels(nodes, nChannels);
  const paths = nodes.ranks.map((ranks, node) => {
    const entries = hops.at(node - 1)!.map(({ entry }) => entry);
    const preferred = hops[node].map(({ exit }) => exit);
    const exits = nodes.usesOwnNics ? exitsApartFrom(entries, preferred) : preferred;
    const inOrder = exits.map((exit, nth) => pathBetween(ranks, entries[nth], exit));
    return nodes.mesh ? spreadOverMesh(inOrder) : inOrder;
  });
  const rings = Array.from({ length: nChannels }, (_, nth) => paths.flatMap((ofNode) => ofNode[nth]));
  knownRings.set(nodes, rings);
  return rings;
}

/**
 * For each channel of a tree or a hierarchy, the rank of each node that communicates with other nodes. Channels use the
 * rails that all nodes have. If these are few, they use all rails of the largest node, and share NICs in the others.
 * On connected rails, there is one channel for each NIC of the smallest node.
 */
export function leadersOfChannels({ ranks, railOf, areRailsConnected }: PartialNodes): readonly (readonly number[])[] {
  if (railOf && areRailsConnected) return leadersAcrossRails(ranks, railOf);
  const largest = ranks.reduce((most, node) => (node.length > most.length ? node : most));
  const all = largest.map((leader, nth) =>
    ranks.map((node) => (railOf ? node.find((rank) => railOf[rank] === railOf[leader]) : node.at(nth))),
  );
  const common = all.filter((leaders) => !leaders.includes(undefined));
  const nReplaced = ranks.map(() => 0);
  return (2 * common.length >= all.length ? common : all).map((leaders) =>
    leaders.map((leader, node) => leader ?? ranks[node][nReplaced[node]++ % ranks[node].length]),
  );
}

/** No two channels share a NIC. Channels that use fewer rails come first. */
function leadersAcrossRails(ranks: PartialNodes['ranks'], railOf: readonly number[]): readonly (readonly number[])[] {
  const smallest = ranks.reduce((least, node) => (node.length < least.length ? node : least));
  const hops = ranks.map((node) => withOtherNics(hopsOnRails(smallest, node, railOf), smallest, node));
  const railCount = (leaders: readonly number[]): number => new Set(leaders.map((rank) => railOf[rank])).size;
  return smallest
    .map((leader) => hops.map((toNode) => toNode.find(({ exit }) => exit === leader)!.entry))
    .sort((a, b) => railCount(a) - railCount(b));
}

/** The ranks of each node, starting with its leader in channel `nth`. */
export function chainsOfChannel(nodes: PartialNodes, nth: number): readonly (readonly number[])[] {
  const leaders = leadersOfChannels(nodes);
  return leaders[nth % leaders.length].map((leader, node) => pathBetween(nodes.ranks[node], leader, leader));
}

/** For each node, the possible hops to the next one: the common rails, and then other NICs if they can communicate. */
function hopsBetween({ ranks, railOf, areRailsConnected }: PartialNodes): readonly (readonly Hop[])[] {
  return ranks.map((own, node) => {
    const next = ranks[(node + 1) % ranks.length];
    const onRails = railOf ? hopsOnRails(own, next, railOf) : [];
    return areRailsConnected || onRails.length === 0 ? withOtherNics(onRails, own, next) : onRails;
  });
}

function hopsOnRails(own: readonly number[], next: readonly number[], railOf: readonly number[]): readonly Hop[] {
  return own.flatMap((exit) =>
    next.filter((entry) => railOf[entry] === railOf[exit]).map((entry) => ({ exit, entry })),
  );
}

/** Appends hops between the ranks of two nodes that `hops` leaves unused. */
function withOtherNics(hops: readonly Hop[], own: readonly number[], next: readonly number[]): readonly Hop[] {
  const exits = own.filter((rank) => hops.every(({ exit }) => exit !== rank));
  const entries = next.filter((rank) => hops.every(({ entry }) => entry !== rank));
  return [...hops, ...exits.slice(0, entries.length).map((exit, i) => ({ exit, entry: entries[i] }))];
}

/** By node and channel. The hops are rotated so that a ring enters and leaves a node at different ranks, if possible. */
function hopsOfChannels(nodes: PartialNodes, nChannels: number): readonly (readonly Hop[])[] {
  const chosen: (readonly Hop[])[] = [];
  for (const hops of hopsBetween(nodes)) {
    const isConflict = ({ exit, entry }: Hop, nth: number): boolean =>
      exit === chosen.at(-1)?.[nth].entry || entry === chosen[0]?.[nth].exit;
    const rotations = hops.map((_, shift) =>
      Array.from({ length: nChannels }, (_, nth) => hops[(nth + shift) % hops.length]),
    );
    const nConflicts = rotations.map((rotation) => rotation.filter(isConflict).length);
    chosen.push(rotations[nConflicts.indexOf(Math.min(...nConflicts))]);
  }
  return chosen;
}

/** A ring cannot leave a node at the rank where it has entered, so such a channel trades its exit with another one. */
function exitsApartFrom(entries: readonly number[], preferred: readonly number[]): readonly number[] {
  const exits = [...preferred];
  for (const [nth, entry] of entries.entries()) {
    if (exits[nth] !== entry) continue;
    const other = exits.findIndex((exit, channel) => exit !== entry && entries[channel] !== entry);
    if (other >= 0) [exits[nth], exits[other]] = [exits[other], entry];
  }
  return exits;
}

/** Visits `ranks` cyclically from `entry`, and `exit` last if it is another rank. */
function pathBetween(ranks: readonly number[], entry: number, exit: number): readonly number[] {
  const first = ranks.indexOf(entry);
  const rotated = [...ranks.slice(first), ...ranks.slice(0, first)];
  return entry === exit ? rotated : [...rotated.filter((rank) => rank !== exit), exit];
}

/** Limit of the backtracking search for paths in one node. */
const MAX_SEARCH_STEPS = 200_000;

/** Reorders the inner ranks of paths through a full mesh, so that as few as possible share a link. */
function spreadOverMesh(paths: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const size = paths[0].length;
  for (let limit = Math.ceil(paths.length / size); size > 3 && limit < paths.length; limit++) {
    const found = pathsWithin(paths, limit);
    if (found) return found;
  }
  return paths;
}

/** Paths with the same ends, of which at most `limit` use any link; `undefined` if the search finds none. */
function pathsWithin(given: readonly (readonly number[])[], limit: number): number[][] | undefined {
  const [ranks] = given;
  const size = ranks.length;
  const paths = given.map((path) => path.map((rank) => ranks.indexOf(rank)));
  const uses = new Int32Array(size * size);
  let nSteps = 0;
  function extend(nth: number, place: number): boolean {
    if (place === size) return nth === paths.length - 1 || extend(nth + 1, 1);
    const path = paths[nth];
    for (let other = place; other <= Math.max(place, size - 2) && nSteps < MAX_SEARCH_STEPS; other++) {
      const link = path[place - 1] * size + path[other];
      if (uses[link] === limit) continue;
      nSteps++;
      uses[link]++;
      [path[place], path[other]] = [path[other], path[place]];
      if (extend(nth, place + 1)) return true;
      [path[place], path[other]] = [path[other], path[place]];
      uses[link]--;
    }
    return false;
  }
  return extend(0, 1) ? paths.map((path) => path.map((i) => ranks[i])) : undefined;
}
