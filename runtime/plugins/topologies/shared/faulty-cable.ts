/** Parameters and checks of the topologies that change one cable of another network. */
import type { BoundKind, Params, TopologyDescriptor } from '../../../api/descriptor.ts';
import type { Finding } from '../../../api/issue.ts';
import type { Network, NetworkShape } from '../../../api/network.ts';
import { findUnreachablePair, linksBetween } from '../../../networks/index.ts';

export const CABLE_PARAMS = {
  network: {
    kind: 'kind',
    of: 'topology',
    doc: 'The network that contains the cable.',
    suggestions: ['ring(8, bandwidth: 16 GB/s)'],
  },
  from: { kind: 'count', doc: 'One end of the cable.', suggestions: ['0'] },
  to: { kind: 'count', doc: 'The other end of that cable.', suggestions: ['1'] },
} as const satisfies Params;

export type Inner = BoundKind<TopologyDescriptor>;

export const shapeOf = ({ descriptor, values }: Inner): NetworkShape => descriptor.shape(values);
export const builtOf = ({ descriptor, values }: Inner): Network => descriptor.build(values);

/** `a` and `b` keep their meaning if a run separates merged switches. */
export function linksOfCable(network: Network, a: number, b: number): readonly number[] {
  const { from, to, mergedVertices } = network;
  if (!mergedVertices) return linksBetween(network, a, b);
  const joins = (tail: number, head: number): boolean => mergedVertices[tail] === a && mergedVertices[head] === b;
  return [...from.keys()].filter((link) => joins(from[link], to[link]) || joins(to[link], from[link]));
}

export function otherLinks(network: Network, a: number, b: number): number[] {
  const gone = new Set(linksOfCable(network, a, b));
  return [...network.from.keys()].filter((link) => !gone.has(link));
}

/** In larger networks, cables are not checked while the user types. */
const MOST_LINKS = 100_000;

export function checkEnds(network: Inner, from: number, to: number): readonly Finding[] {
  const { nRanks, nSwitches, nLinks } = shapeOf(network);
  const code = 'value/range';
  const last = nRanks + nSwitches - 1;
  if (nLinks > MOST_LINKS) {
    const message = `a network with a faulty cable may have ${MOST_LINKS} links, found ${nLinks}`;
    return [{ code, message, param: 'network' }];
  }
  const wrong = from > last ? 'from' : to > last ? 'to' : undefined;
  if (wrong) {
    const message = `\`${wrong}\` must be at most ${last}, the last rank or switch, found ${wrong === 'to' ? to : from}`;
    return [{ code, message, param: wrong }];
  }
  const whole = builtOf(network);
  if (linksOfCable(whole, from, to).length > 0) return [];
  const message = `there is no cable between ${from} and ${to} in \`${network.label}\``;
  const numbers =
    nSwitches > 1 ? `switches have the numbers ${nRanks} to ${last}` : `the switch has the number ${last}`;
  const switches = nSwitches > 0 ? `; ${numbers}` : '';
  return [{ code, message, hint: `${from} has cables to ${neighboursOf(whole, from)}${switches}`, param: 'to' }];
}

/** The first neighbours of a vertex as text. */
function neighboursOf({ from, to }: Network, vertex: number): string {
  const all = [...new Set(to.filter((_, link) => from[link] === vertex))].sort((a, b) => a - b);
  return `${all.slice(0, 8).join(', ')}${all.length > 8 ? ', …' : ''}`;
}

/** Names two ranks that are only connected over this cable; `undefined` if there are none. */
export function lostPath(network: Inner, from: number, to: number): string | undefined {
  const whole = builtOf(network);
  const { nRanks, nSwitches } = whole.shape;
  const left = otherLinks(whole, from, to);
  const ends = (of: Int32Array): Int32Array => Int32Array.from(left, (link) => of[link]);
  const pair = findUnreachablePair(nRanks, nRanks + nSwitches, ends(whole.from), ends(whole.to));
  return pair && `no path from rank ${pair[0]} to rank ${pair[1]} without the cable between ${from} and ${to}`;
}
