/**
 * Decides whether each set of switches can stand as one switch. A merged switch lets a message enter at one member and
 * leave at another. That adds nothing if the members have equal cables, but can remove a bottleneck if they differ.
 */
import type { GraphLink } from '../graph.ts';
import type { SwitchSets } from './switch-sets.ts';

/** `similar` switches differ, but merging them removes no bottleneck that these tests find. */
export type Likeness = 'equal' | 'similar' | 'different';

/** The links between the members of a set and one of its neighbors, in B/s by member. */
interface Port {
  readonly isBelow: boolean;
  readonly incoming: Float64Array;
  readonly outgoing: Float64Array;
}

const ROUNDING = 1e-9;
/** With more switches below a set, only the cuts around single neighbors are tested. */
const MAX_PORTS_ENUMERATED = 10;

export function compareSwitches(links: readonly GraphLink[], sets: SwitchSets): Likeness {
  const unequal = portsOfSets(links, sets).filter(
    (ports) => !ports.every(({ incoming, outgoing }) => isConstant(incoming) && isConstant(outgoing)),
  );
  if (unequal.length === 0) return 'equal';
  const areSimilar = unequal.every((ports) => {
    const below = ports.filter(({ isBelow }) => isBelow);
    return keepsSingleCuts(ports) && haveCommonPaths(below) && keepsWideCuts(below);
  });
  return areSimilar ? 'similar' : 'different';
}

function portsOfSets(links: readonly GraphLink[], { setOf, levels }: SwitchSets): readonly (readonly Port[])[] {
  const nMembers = new Int32Array(setOf.length);
  const memberIndex = setOf.map((set) => nMembers[set]++);
  const bySet = new Map<number, Map<number, Port>>();
  function add(side: 'incoming' | 'outgoing', member: number, neighbor: number, bandwidth: number): void {
    const set = setOf[member];
    if (nMembers[set] === 1 || set === setOf[neighbor]) return;
    const ports = bySet.get(set) ?? new Map<number, Port>();
    const port = ports.get(setOf[neighbor]) ?? {
      isBelow: levels[neighbor] < levels[member],
      incoming: new Float64Array(nMembers[set]),
      outgoing: new Float64Array(nMembers[set]),
    };
    port[side][memberIndex[member]] += bandwidth;
    bySet.set(set, ports.set(setOf[neighbor], port));
  }
  for (const { from, to, bandwidth = 0 } of links) {
    add('incoming', to, from, bandwidth);
    add('outgoing', from, to, bandwidth);
  }
  return [...bySet.values()].map((ports) => [...ports.values()]);
}

/** Whether each neighbor can exchange as much with all others as it could through the merged switch. */
function keepsSingleCuts(ports: readonly Port[]): boolean {
  const allIncoming = totalOf(ports, 'incoming');
  const allOutgoing = totalOf(ports, 'outgoing');
  const without = (all: Float64Array, own: Float64Array): Float64Array => all.map((sum, member) => sum - own[member]);
  return ports.every(
    ({ incoming, outgoing }) =>
      keepsCut(incoming, without(allOutgoing, outgoing)) && keepsCut(without(allIncoming, incoming), outgoing),
  );
}

/** Whether any two switches reach each other with over half of the merged bandwidth. The threshold is a heuristic. */
const haveCommonPaths = (ports: readonly Port[]): boolean =>
  ports.every(({ incoming }) =>
    ports.every(({ outgoing }) => 2 * realCapacity(incoming, outgoing) > mergedCapacity(incoming, outgoing)),
  );

/** Whether no cut would limit an all-to-all among the switches more than the slowest switch does. */
function keepsWideCuts(ports: readonly Port[]): boolean {
  const n = ports.length;
  if (n > MAX_PORTS_ENUMERATED) return true;
  const perPair = Math.min(...ports.map(({ incoming }) => sumOf(incoming))) / (n - 1);
  for (let subset = 1; subset < 2 ** n - 1; subset++) {
    const senders = ports.filter((_, i) => (subset >> i) & 1);
    const receivers = ports.filter((port) => !senders.includes(port));
    const needed = perPair * senders.length * receivers.length;
    if (!keepsCut(totalOf(senders, 'incoming'), totalOf(receivers, 'outgoing'), needed)) return false;
  }
  return true;
}

const keepsCut = (incoming: Float64Array, outgoing: Float64Array, needed = Infinity): boolean =>
  realCapacity(incoming, outgoing) >= (1 - ROUNDING) * Math.min(needed, mergedCapacity(incoming, outgoing));

const realCapacity = (incoming: Float64Array, outgoing: Float64Array): number =>
  incoming.reduce((sum, speed, member) => sum + Math.min(speed, outgoing[member]), 0);

const mergedCapacity = (incoming: Float64Array, outgoing: Float64Array): number =>
  Math.min(sumOf(incoming), sumOf(outgoing));

const totalOf = (ports: readonly Port[], side: 'incoming' | 'outgoing'): Float64Array =>
  ports[0][side].map((_, member) => ports.reduce((sum, port) => sum + port[side][member], 0));

const sumOf = (speeds: Float64Array): number => speeds.reduce((sum, speed) => sum + speed, 0);

const isConstant = (speeds: Float64Array): boolean =>
  speeds.every((speed) => Math.abs(speed - speeds[0]) <= ROUNDING * speed);
