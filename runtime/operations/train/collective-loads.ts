/** Converts the busy times of a simulated collective to its load on the links of the whole network. */

import type { Network } from '../../api/network.ts';
import type { LinkPayload, Load, Pair, Paths } from '../../api/traffic.ts';
import { linksFrom } from '../../networks/build/links-from.ts';
import { withFallbackPaths } from '../../networks/jobs/fallback-paths.ts';
import { cablesOf } from '../../networks/routing/cables.ts';
import { speedsUnder } from '../../networks/routing/fabric-router.ts';
import type { Cabling, NetworkHistory } from './network-history.ts';
import type { Placement, StandIns } from './placements.ts';
import { subnetworksOf } from './subnetwork.ts';

/**
 * `linkOf` returns the new id of a link, or `~id` for its copy at a client beside a server. That copy only counts as
 * payload, because it is never busier than the cable of the server. `busyOf` returns the new time at an index.
 */
function mapLoad(load: Load, linkOf: (link: number) => number, busyOf = (i: number): number => load.busy[i]): Load {
  const links: number[] = [];
  const busy: number[] = [];
  for (let i = 0; i < load.links.length; i++) {
    const link = linkOf(load.links[i]);
    if (link < 0) continue;
    links.push(link);
    busy.push(busyOf(i));
  }
  const payload = load.payload && {
    links: load.payload.links.map(linkOf).map((link) => (link < 0 ? ~link : link)),
    bytes: load.payload.bytes,
  };
  return { links, busy, time: load.time, payload };
}

/** `load` has the links of the placement's topology. */
export function onWholeNetwork({ ids }: NetworkHistory, { network }: Cabling, placement: Placement, load: Load): Load {
  const { linkOf, sharing, standIns } = placement;
  const placed = standIns ? onOtherRanks(network, load, standIns) : load;
  const idOf = (own: number): number => {
    const link = linkOf ? linkOf[own] : own;
    return link < 0 ? link : ids.ofLink(network, link);
  };
  return mapLoad(placed, idOf, (i) => placed.busy[i] / (sharing?.[placed.links[i]] ?? 1));
}

/** On a symmetric network, moves the load of the simulated ranks to the actual ones. */
export function onOtherRanks(network: Network, load: Load, { simulated, actual }: StandIns): Load {
  const { from, to, shape } = network;
  const { linkBetween } = subnetworksOf(network);
  const moved = new Map<number, number>();
  for (let k = 0; k < simulated.length; k++) moved.set(simulated[k], actual[k]);
  const vertexOf = (vertex: number): number => (vertex < shape.nRanks ? (moved.get(vertex) ?? -1) : vertex);
  return mapLoad(load, (link) => {
    const tail = vertexOf(from[link]);
    const head = vertexOf(to[link]);
    if (tail >= 0 && head >= 0) return linkBetween(tail, head);
    const [source, target] = [tail, head].map((vertex) => (vertex < 0 ? ~vertex : vertex));
    // In a complete graph, the cable between a server and the client beside it has no original.
    return ~(source === target ? network.outLinks[network.outStart[source]] : linkBetween(source, target));
  });
}

/** On a cluster of equal nodes, moves a load by `shift` ranks. Each of its links must have a rank at one end. */
export function shiftedLoad(network: Network, load: Load, shift: number): Load {
  const { from, to, shape } = network;
  const portTo = (tail: number, head: number): number =>
    linksFrom(network, tail).findIndex((link) => to[link] === head);
  const shifted = (vertex: number, peer: number): number =>
    vertex < shape.nRanks ? vertex + shift : to[linksFrom(network, peer + shift)[portTo(peer, vertex)]];
  return mapLoad(load, (link) => {
    const tail = shifted(from[link], to[link]);
    return linksFrom(network, tail)[portTo(tail, shifted(to[link], from[link]))];
  });
}

/** Adds the interfaces of `ranks`. What a rank forwards counts too, up to the whole duration. */
export function withInterfaces({ first, ids }: NetworkHistory, load: Load, ranks: readonly number[]): Load {
  const { interfaces, from, to } = withFallbackPaths(first.network);
  const members = new Set(ranks);
  const ports = new Map<number, number>();
  for (const [i, link] of load.links.entries()) {
    for (const [rank, direction] of [
      [from[link], 'out'],
      [to[link], 'in'],
    ] as const) {
      if (!members.has(rank)) continue;
      const id = ids.ofInterfaces(rank, direction, false);
      ports.set(id, Math.min(load.time, (ports.get(id) ?? 0) + load.busy[i] / interfaces));
    }
  }
  return { ...load, links: [...load.links, ...ports.keys()], busy: [...load.busy, ...ports.values()] };
}

/** By link: the number of these messages that it carries. */
function messagesOn(paths: Paths, pairs: readonly Pair[], separate?: 'from' | 'to'): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const [from, to] of pairs) {
    for (const { link, share } of paths(from, to, from === to ? separate : undefined).loadIn(0).hops) {
      counts.set(link, (counts.get(link) ?? 0) + share);
    }
  }
  return counts;
}

const reversed = (pairs: readonly Pair[]): readonly Pair[] => pairs.map(([from, to]) => [to, from]);

/**
 * Servers receive messages of one size, and return a result of another. Combines the uploads of an all-reduce of the
 * first size with the replies of one of the second. `uploads` go from each client to each server.
 */
export function withOtherReply(network: Network, paths: Paths, uploads: readonly Pair[], up: Load, back: Load): Load {
  const inUploads = messagesOn(paths, uploads, 'from');
  const inReplies = messagesOn(paths, reversed(uploads), 'to');
  const uploadShareOf = (link: number): number => {
    const all = (inUploads.get(link) ?? 0) + (inReplies.get(link) ?? 0);
    return all > 0 ? (inUploads.get(link) ?? 0) / all : 0.5;
  };
  const busy = new Map<number, number>();
  let longestUpload = 0;
  let longestReply = 0;
  for (const [i, link] of back.links.entries()) {
    const share = uploadShareOf(link);
    busy.set(link, (1 - share) * back.busy[i]);
    longestUpload = Math.max(longestUpload, share * back.busy[i]);
    longestReply = Math.max(longestReply, (1 - share) * back.busy[i]);
  }
  for (const [i, link] of up.links.entries()) busy.set(link, (busy.get(link) ?? 0) + uploadShareOf(link) * up.busy[i]);
  const share =
    longestUpload > 0 && !hasEqualDirections(network) ? longestUpload / (longestUpload + longestReply) : 0.5;
  const longest = [...busy.values()].reduce((a, b) => Math.max(a, b), 0);
  const time = share * up.time + (1 - share) * back.time;
  const payload = up.payload &&
    back.payload && {
      links: [...up.payload.links, ...back.payload.links],
      bytes: [...partOf(up.payload, uploadShareOf), ...partOf(back.payload, (link) => 1 - uploadShareOf(link))],
    };
  return {
    links: [...busy.keys()],
    busy: [...busy.values()],
    time: longest > time * (1 + 1e-9) ? longest : time,
    payload,
  };
}

const partOf = ({ links, bytes }: LinkPayload, shareOf: (link: number) => number): readonly number[] =>
  links.map((link, i) => bytes[i] * shareOf(link));

const equalDirections = new WeakMap<Network, boolean>();

function hasEqualDirections(network: Network): boolean {
  const found =
    equalDirections.get(network) ?? cablesOf(network).columns.speeds.every(({ forward, back }) => forward === back);
  equalDirections.set(network, found);
  return found;
}

/**
 * Divides the load of groups that were simulated together. A link belongs to the group of the ranks at its ends, or else
 * to the groups whose members reach each other over it, or else to all. Groups are equal, consecutive blocks.
 */
export function loadsOfGroups(
  network: Network,
  paths: Paths,
  groups: readonly (readonly number[])[],
  joint: Load,
): readonly Load[] {
  const { from, to, shape } = network;
  let routed: Map<number, number[]> | undefined;
  function routedGroups(): Map<number, number[]> {
    const users = new Map<number, number[]>();
    for (const [group, members] of groups.entries()) {
      const ring = members.map((rank, k): Pair => [rank, members[(k + 1) % members.length]]);
      for (const link of messagesOn(paths, [...ring, ...reversed(ring)]).keys())
        users.set(link, [...(users.get(link) ?? []), group]);
    }
    return users;
  }
  function usersOf(link: number): readonly number[] {
    const atEnds = [from[link], to[link]]
      .filter((end) => end < shape.nRanks)
      .map((rank) => Math.floor(rank / groups[0].length));
    if (new Set(atEnds).size === 1) return [atEnds[0]];
    routed ??= routedGroups();
    return routed.get(link) ?? [...groups.keys()];
  }
  const loads = groups.map(() => ({ links: [] as number[], busy: [] as number[], time: joint.time }));
  for (const [i, link] of joint.links.entries()) {
    const users = usersOf(link);
    for (const group of users) {
      loads[group].links.push(link);
      loads[group].busy.push(joint.busy[i] / users.length);
    }
  }
  if (!joint.payload) return loads;
  const payloads = groups.map(() => ({ links: [] as number[], bytes: [] as number[] }));
  for (const [i, link] of joint.payload.links.entries()) {
    const users = usersOf(link);
    for (const group of users) {
      payloads[group].links.push(link);
      payloads[group].bytes.push(joint.payload.bytes[i] / users.length);
    }
  }
  return loads.map((load, group) => ({ ...load, payload: payloads[group] }));
}

/**
 * A block has a constant share of each link. For one that meets a fault, returns the shares that carry its bytes at the
 * changing speeds from `start` on. `healthy` is its load without faults. A link that cannot carry them was bypassed.
 */
export function acrossFaults(
  { first, phases, changes }: NetworkHistory,
  load: Load,
  healthy: Load,
  start: number,
  sharing?: Placement['sharing'],
): Load {
  const meanSpeeds = new Float64Array(first.network.from.length);
  for (const [phase, { faults }] of phases.entries()) {
    const overlap = Math.min(start + load.time, changes[phase] ?? Infinity) - Math.max(start, changes[phase - 1] ?? 0);
    if (overlap <= 0) continue;
    for (const [link, speed] of speedsUnder(first.network, faults).entries())
      meanSpeeds[link] += (speed * overlap) / load.time;
  }
  const needed = new Map(healthy.links.map((link, i) => [link, healthy.busy[i] / meanSpeeds[link]]));
  const busy = load.links.map((link, i) => {
    const time = needed.get(link) ?? Infinity;
    const available = load.time / (sharing?.[link] ?? 1);
    return meanSpeeds[link] < 1 - 1e-9 && time <= available * (1 + 1e-9) ? time : load.busy[i];
  });
  return { ...load, busy };
}
