/** Finds the functions of plugins that an experiment depends on, so that stored runs include their plugins. */
import type { AstNode } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { resolveName } from '../names/resolve.ts';

/** Their names, in the experiment and in the declarations that it uses directly or indirectly. */
export function pluginFunctionsOf(experiment: ast.Experiment, catalog: Catalog): readonly string[] {
  if (!catalog.functions) return [];
  const names = new Set<string>();
  const queue = new Set<AstNode>([experiment]);
  for (const declaration of queue) {
    for (const reference of nodesIn(declaration).filter(ast.isNameReference)) {
      const meaning = resolveName(reference, catalog);
      if (meaning?.is === 'function' && meaning.overload.is === 'plugin') names.add(meaning.overload.name);
      if (ast.isImportable(reference.target?.ref)) queue.add(reference.target.ref);
    }
  }
  return [...names].sort();
}
