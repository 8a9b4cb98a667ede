/** Finds the statement of a written topology that has created a link. */
import type { BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import type { SourceLine } from '../../api/explanation.ts';
import type { Network } from '../../api/network.ts';
import type { TopologyLines } from '../../api/point-details.ts';
import type { BodyTopology } from '../../bodies/run-topology.ts';
import { innerTopology } from '../../networks/routing/fabric-of.ts';

type Topology = BoundKind<TopologyDescriptor>;
type SourceOf = (link: number) => SourceLine | undefined;

/** `network` is built from `topology`. A link of an inserted built-in topology has the line of its `use` statement. */
export function linkSources(topology: Topology, network: Network, lines: TopologyLines): SourceOf {
  const { descriptor, values } = topology;
  if (!('layout' in descriptor && Object.hasOwn(lines, descriptor.name)))
    return throughWrapper(topology, network, lines);
  const { at, parts } = (descriptor as BodyTopology).layout(values);
  const { file, statements } = lines[descriptor.name];
  const sources = Array.from(at, (statement): SourceLine => ({ ...(file && { file }), line: statements[statement] }));
  for (const { kind, network: part, firstLink } of parts) {
    const inPart = linkSources(kind, part, lines);
    for (const link of part.from.keys()) sources[firstLink + link] = inPart(link) ?? sources[firstLink + link];
  }
  return (link) => sources[link];
}

/** A wrapper may remove links. If the others keep their order and their ends, they are the links of its argument. */
function throughWrapper(wrapper: Topology, { from, to }: Network, lines: TopologyLines): SourceOf {
  const inner = innerTopology(wrapper);
  if (!inner) return () => undefined;
  const whole = inner.descriptor.build(inner.values);
  const kept: number[] = [];
  for (const [link, tail] of whole.from.entries()) {
    if (tail === from[kept.length] && whole.to[link] === to[kept.length]) kept.push(link);
  }
  const sourceOf = linkSources(inner, whole, lines);
  return (link) => (kept.length === from.length ? sourceOf(kept[link]) : undefined);
}
