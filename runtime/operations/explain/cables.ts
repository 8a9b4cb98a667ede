/** Groups the links of a network into the cables of an explanation. */
import type { Cable, LinkUse, SourceLine } from '../../api/explanation.ts';
import type { Network } from '../../api/network.ts';
import type { LinkColumns } from '../collective/link-use.ts';

/** The links of each cable. */
export type CableLinks = readonly (readonly number[])[];

export function groupLinks({ from, to, bandwidth, latency }: Network): CableLinks {
  const cables = new Map<string, number[]>();
  for (const [link, tail] of from.entries()) {
    const key = `${Math.min(tail, to[link])} ${Math.max(tail, to[link])} ${bandwidth[link]} ${latency[link]}`;
    const links = cables.get(key) ?? [];
    links.push(link);
    cables.set(key, links);
  }
  return [...cables.values()];
}

export interface CableContext {
  readonly network: Network;
  readonly use: LinkColumns;
  nameOf(vertex: number): string;
  sourceOf(link: number): SourceLine | undefined;
}

export function describeCable(links: readonly number[], level: string, context: CableContext): Cable {
  const { network, nameOf, sourceOf } = context;
  const [first] = links;
  const vertices = [network.from[first], network.to[first]] as const;
  const directions = vertices.map((tail) => links.filter((link) => network.from[link] === tail));
  const source = sourceOf(first);
  return {
    from: nameOf(vertices[0]),
    to: nameOf(vertices[1]),
    vertices,
    level,
    bandwidth: network.bandwidth[first],
    latency: network.latency[first],
    links: directions.filter(({ length }) => length > 0).map((lanes) => describeDirection(lanes, context)),
    ...(source && { source }),
  };
}

function describeDirection(lanes: readonly number[], { network, use, nameOf }: CableContext): LinkUse {
  const { bytes, utilization, messagesPerStep, isEveryStep } = use;
  const sumOf = (values: Float64Array): number => lanes.reduce((sum, link) => sum + values[link], 0);
  const most = messagesPerStep ? Math.max(...lanes.map((link) => messagesPerStep[link])) : null;
  return {
    from: nameOf(network.from[lanes[0]]),
    to: nameOf(network.to[lanes[0]]),
    lanes: lanes.length,
    idleLanes: utilization ? lanes.filter((link) => utilization[link] === 0).length : null,
    bytes: bytes ? sumOf(bytes) : null,
    utilization: utilization ? sumOf(utilization) / lanes.length : null,
    messagesPerStep: most,
    isEveryStep: lanes.some((link) => isEveryStep?.[link] && messagesPerStep?.[link] === most),
  };
}
