/** Says in a result which cables the wrappers of its topology have changed. */
import type { BoundKind, Catalog, TopologyDescriptor } from '../api/descriptor.ts';
import type { KindValue, Value } from '../api/expr.ts';
import type { Note } from '../api/note.ts';
import { isKindValue } from '../base/expr/evaluate.ts';
import { descriptionNote } from '../base/notes/note.ts';
import { createLruCache } from '../base/numbers/lru-cache.ts';
import { boundKind } from '../bodies/bind-kinds.ts';
import { descriptorIn } from '../bodies/kind-of-value.ts';
import { kindContent } from './content-id.ts';

const KEPT_SENTENCES = 64;

/** Caches recent sentences, because naming a vertex can build the network. Inner topologies come first. */
export function createTopologyNotes(catalog: Catalog): (topology: KindValue) => readonly Note[] {
  const sentences = createLruCache<readonly string[]>(KEPT_SENTENCES, () => 1);
  function sentencesOf(topology: KindValue): readonly string[] {
    const inner = Object.values(topology.args)
      .filter((value) => isKindValue(value as Value) && (value as KindValue).category === 'topology')
      .flatMap((value) => sentencesOf(value as KindValue));
    if (!descriptorIn('topology', topology, catalog)?.describeChange) return inner;
    const own = sentences.get(kindContent(topology), () => {
      const { descriptor, values } = boundKind(topology, catalog) as BoundKind<TopologyDescriptor>;
      const sentence = descriptor.describeChange?.(values);
      return sentence ? [sentence] : [];
    });
    return [...inner, ...own];
  }
  return (topology) =>
    [...new Set(sentencesOf(topology))].map((text) => descriptionNote('topology/changed-cable', text));
}
