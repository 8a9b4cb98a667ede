/**
 * What a declaration depends on, directly or through others. Cached links, checks and plans of a declaration are valid
 * as long as this stays the same object.
 *
 * Every word of its text counts as a name, also in comments. This includes too many declarations but never too few.
 */

import type { AstNode } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type * as ast from '../generated/ast.ts';
import { perObject } from '../queries/per-object.ts';
import { areIdentical, idOf } from '../queries/versions.ts';
import { declarationsByName } from '../semantics/names/declaration-index.ts';
import { tupleLineOf } from '../syntax/unpacking.ts';

/**
 * The catalog, the declaration itself, and the `Dependencies` of those that it names. Declarations that name each other
 * in a circle share one.
 */
export type Dependencies = readonly object[];

/** Finds the dependencies of the declarations of a file, each once. The trees must not change meanwhile. */
export type FindDependencies = (piece: AstNode) => Dependencies;

export const wordsOf = perObject('words', (piece: AstNode): readonly string[] => [
  ...new Set(piece.$cstNode?.text.match(/[A-Za-z_]\w*/g)),
]);

const writtenPiece = (piece: AstNode): AstNode => tupleLineOf(piece) ?? piece;

/** The last dependencies of each declaration, which are kept while nothing in them changes. */
const latest = new WeakMap<Catalog, WeakMap<AstNode, Dependencies>>();

/** A circle can be entered at any member. Their order in the text counts, because the first of a name is the one used. */
const byPlace = (a: AstNode, b: AstNode): number =>
  (a.$cstNode?.offset ?? 0) - (b.$cstNode?.offset ?? 0) || idOf(a) - idOf(b);

/** A declaration on the way from the first one. */
interface Visit {
  readonly piece: AstNode;
  readonly index: number;
  readonly named: readonly AstNode[];
  /** Number of `named` that were visited. */
  next: number;
  /** The lowest index that can be reached, which is smaller than `index` within a circle. */
  lowest: number;
}

/**
 * Tarjan's algorithm for strongly connected components (SIAM J. Comput. 1, 1972), without recursion: 10,000 constants
 * can form a chain.
 */
export function dependencyFinder(catalog: Catalog): FindDependencies {
  const kept = latest.get(catalog) ?? new WeakMap<AstNode, Dependencies>();
  latest.set(catalog, kept);
  const found = new Map<AstNode, Dependencies>();
  const indexes = new Map<AstNode, ReadonlyMap<string, readonly AstNode[]>>();
  const visits = new Map<AstNode, Visit>();

  const namedBy = (piece: AstNode): AstNode[] => {
    const model = piece.$container as ast.Model;
    const byName = indexes.get(model) ?? declarationsByName(model);
    indexes.set(model, byName);
    return wordsOf(piece)
      .flatMap((word) => byName.get(word) ?? [])
      .map(writtenPiece);
  };
  const visit = (piece: AstNode): Visit => {
    const index = visits.size;
    const begun = { piece, index, named: namedBy(piece), next: 0, lowest: index };
    visits.set(piece, begun);
    return begun;
  };
  const settle = (circle: readonly Visit[]): void => {
    const members = circle.map(({ piece }) => piece).sort(byPlace);
    const others = new Set(circle.flatMap(({ named }) => named.map((one) => found.get(one))));
    const now = [catalog, ...members, ...[...others].filter((one) => one !== undefined)];
    const before = kept.get(members[0]);
    const isSame = before !== undefined && areIdentical(before, now);
    for (const piece of members) {
      found.set(piece, isSame ? before : now);
      kept.set(piece, isSame ? before : now);
    }
  };

  return (first) => {
    if (!found.has(first)) {
      const way = [visit(first)];
      /** Visited declarations without a result, in the order of their visit. */
      const open = [...way];
      while (way.length > 0) {
        const here = way[way.length - 1];
        const next = here.named[here.next++];
        if (next === undefined) {
          way.pop();
          const from = way[way.length - 1];
          if (from) from.lowest = Math.min(from.lowest, here.lowest);
          if (here.lowest === here.index) settle(open.splice(open.lastIndexOf(here)));
        } else if (!found.has(next)) {
          const known = visits.get(next);
          if (known) here.lowest = Math.min(here.lowest, known.index);
          else {
            const begun = visit(next);
            way.push(begun);
            open.push(begun);
          }
        }
      }
    }
    return found.get(first) as Dependencies;
  };
}

const linked = new WeakMap<AstNode, Dependencies>();

/** The dependencies when the declaration was linked. */
export function linkedDependencies(piece: AstNode): Dependencies | undefined {
  return linked.get(writtenPiece(piece));
}

/** Returns whether they have changed, and stores the new ones. */
export function updateDependencies(piece: AstNode, find: FindDependencies): boolean {
  const now = find(piece);
  if (linked.get(piece) === now) return false;
  linked.set(piece, now);
  return true;
}

export function forgetDependencies(piece: AstNode): void {
  linked.delete(piece);
}
