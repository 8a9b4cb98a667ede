/** Tells whether an algorithm divides its work by nodes, and says so if it gets other nodes than its author may expect. */
import type { Catalog } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import { isErrorFinding } from '../../api/issue.ts';
import type { Network, NetworkShape } from '../../api/network.ts';
import type { Note } from '../../api/note.ts';
import type { CallExpr } from '../../base/expr/walk.ts';
import { warningNote } from '../../base/notes/note.ts';
import { readsOwnNetwork } from '../../bodies/functions/network-names.ts';
import { arranged } from '../../networks/arrange/arrange.ts';
import { type FoundNodes, findNodes } from '../../networks/arrange/find-nodes.ts';
import { cellsOf } from '../../networks/arrange/refine.ts';
import { prepareKind } from '../prepare.ts';

const NO_NODES = warningNote(
  'topology/no-nodes',
  '`nodeOf` gives each rank alone, because the network does not consist of several equal nodes',
);

/** A body reads the nodes if it calls `nodeOf`, and another algorithm if it would be refused without them. */
export function readsNodes(algorithm: KindValue, { groups: _, ...flat }: NetworkShape, catalog: Catalog): boolean {
  if (algorithm.body) return callsNodeOf(algorithm);
  const prepared = prepareKind(catalog, 'algorithm', algorithm);
  return prepared.ok && prepared.value.descriptor.requires(flat, prepared.value.values).some(isErrorFinding);
}

function callsNodeOf(algorithm: KindValue): boolean {
  const parts = new Set<unknown>([algorithm]);
  for (const part of parts) {
    if (typeof part !== 'object' || part === null) continue;
    if ('fn' in part && part.fn === 'nodeOf' && readsOwnNetwork(part as CallExpr)) return true;
    for (const value of Object.values(part)) parts.add(value);
  }
  return false;
}

const known = new WeakMap<Network, FoundNodes | undefined>();

export function notesOnNodes(algorithm: KindValue, network: Network, catalog: Catalog): readonly Note[] {
  const { shape } = network;
  const { groups, partialNodes, asWritten, groupsStatedBy } = shape;
  if (!groups) return !partialNodes && algorithm.body && callsNodeOf(algorithm) ? [NO_NODES] : [];
  if (!asWritten || groupsStatedBy || !readsNodes(algorithm, shape, catalog)) return [];
  const { network: inOrder } = arranged(network);
  if (!known.has(inOrder)) known.set(inOrder, findNodes(inOrder, cellsOf(inOrder)));
  const { size, innerSize } = known.get(inOrder) ?? {};
  if (size !== groups.size || innerSize === undefined) return [];
  const text = `the algorithm takes ${size} ranks for a node, because the cables between such groups are the narrowest; if the faster groups of ${innerSize} ranks are meant, give it that number`;
  return [warningNote('topology/coarse-nodes', text)];
}
