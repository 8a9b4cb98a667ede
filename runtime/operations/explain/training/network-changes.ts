/** The changes of a training's network, without those that give equal links, and with the name of a single cable. */
import type { Catalog } from '../../../api/descriptor.ts';
import type { KindValue } from '../../../api/expr.ts';
import type { Network } from '../../../api/network.ts';
import type { TopologyLines } from '../../../api/point-details.ts';
import type { TrainSpec } from '../../../api/run.ts';
import type { ProposedChange, RerunPlan } from '../../../api/training-explanation.ts';
import { completeKind } from '../../../bodies/complete-kind.ts';
import { vertexNames } from '../../../networks/routing/fabric-of.ts';
import { prepareKind, prepareNetwork } from '../../prepare.ts';
import { applyEdits, ownerAt } from './apply-edits.ts';
import { argumentChanges, type ChangeContext, isKind } from './argument-changes.ts';
import { linkChanges } from './link-changes.ts';

/** Larger networks are not built to compare their links. */
const MAX_LINKS = 50_000;

export function networkChanges(
  context: ChangeContext,
  spec: TrainSpec,
  lines: TopologyLines,
): Pick<RerunPlan, 'changes' | 'untried'> {
  const { catalog } = context;
  const { topology } = spec;
  if (!topology) return { changes: [], untried: [] };
  const proposed = [
    ...argumentChanges(context, topology, ['topology']),
    ...linkChanges(context, topology, ['topology'], lines),
  ];
  const original = smallNetwork(catalog, topology);
  if (!original) return { changes: proposed, untried: [] };
  const keyOf = ({ bandwidth, latency }: Network): string => `${bandwidth} ${latency}`;
  const seen = new Set([keyOf(original)]);
  const changes = proposed.flatMap((change): ProposedChange[] => {
    if (change.kind !== 'resource') {
      const { network, from, to } = ownerAt(spec, change.edits[0].path).args;
      const isFault = isKind(network) && typeof from === 'number' && typeof to === 'number';
      return [{ ...change, ...(isFault && cableSubject(catalog, network, [from, to])) }];
    }
    const changed = smallNetwork(catalog, applyEdits(spec, change.edits).topology!);
    if (!changed || seen.has(keyOf(changed))) return [];
    seen.add(keyOf(changed));
    return [{ ...change, ...cableSubject(catalog, topology, changedVertices(original, changed)) }];
  });
  const isFixed = seen.size === 1 && original.from.length > 0;
  return {
    changes: [...changes, ...completeGraph(catalog, spec, original)],
    untried: isFixed ? [{ label: 'faster links', message: 'no argument of the network sets their speeds' }] : [],
  };
}

function smallNetwork(catalog: Catalog, topology: KindValue): Network | undefined {
  const bound = prepareKind(catalog, 'topology', topology);
  if (!bound.ok || bound.value.descriptor.shape(bound.value.values).nLinks > MAX_LINKS) return undefined;
  const network = prepareNetwork(catalog, topology);
  return network.ok ? network.value : undefined;
}

function changedVertices({ from, to, bandwidth, latency }: Network, changed: Network): readonly number[] {
  const links = [...from.keys()].filter(
    (link) => bandwidth[link] !== changed.bandwidth[link] || latency[link] !== changed.latency[link],
  );
  return [...new Set(links.flatMap((link) => [from[link], to[link]]))];
}

function cableSubject(catalog: Catalog, topology: KindValue, ends: readonly number[]): Pick<ProposedChange, 'subject'> {
  const bound = prepareKind(catalog, 'topology', topology);
  if (!bound.ok || ends.length !== 2) return {};
  return { subject: `cable ${ends.map(vertexNames(bound.value)).join(' ↔ ')}` };
}

/** For gossip, the network also decides how fast the workers agree. */
function completeGraph(catalog: Catalog, spec: TrainSpec, { shape, bandwidth, latency }: Network): ProposedChange[] {
  const optimizer = prepareKind(catalog, 'optimizer', spec.optimizer);
  if (!optimizer.ok || optimizer.value.descriptor.facts(optimizer.value.values).talks !== 'neighbours') return [];
  const nPairs = shape.nRanks * (shape.nRanks - 1);
  if (nPairs > MAX_LINKS || shape.nLinks >= nPairs) return [];
  const args = { nodes: shape.nRanks, bandwidth: Math.min(...bandwidth), latency: Math.max(...latency) };
  for (const { category, name } of catalog.kinds.filter((kind) => kind.category === 'topology')) {
    const value = completeKind({ category, kind: name, label: name, args }, catalog);
    if (isCompleteGraph(catalog, value, shape.nRanks))
      return [{ kind: 'resource', label: `a \`${name}\` network`, edits: [{ path: ['topology'], value }] }];
  }
  return [];
}

function isCompleteGraph(catalog: Catalog, topology: KindValue, nRanks: number): boolean {
  const bound = prepareKind(catalog, 'topology', topology);
  const shape = bound.ok ? bound.value.descriptor.shape(bound.value.values) : undefined;
  return shape?.complete === true && shape.nRanks === nRanks;
}
