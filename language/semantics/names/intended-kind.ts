/** The kind that a call with an unknown name probably means, so that its arguments can still be checked. */
import type { AnyDescriptor, Catalog, Category } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { kindNamed } from '../bodies/declared-kinds.ts';
import { kindsSpelled } from '../values/mistakes/kinds-called.ts';
import { isMisspelling } from './nearest.ts';
import { referredName } from './referred-name.ts';
import { visibleDeclarations } from './visible-declarations.ts';

/** `undefined` unless exactly one kind is plausible. From the syntax tree alone, because linking needs it. */
export function intendedKind(call: ast.Call, category: Category, catalog: Catalog): AnyDescriptor | undefined {
  const { callee } = call;
  if (!ast.isNameReference(callee) && !ast.isMember(callee)) return undefined;
  const name = referredName(callee);
  const spelled = kindsSpelled(name, category, catalog);
  // The compressor `qsgd` is no typo of the optimizer `sgd`.
  if (spelled.length === 0 && catalog.kinds.some((kind) => kind.name === name)) return undefined;
  const similar = [...catalog.kinds, ...visibleDeclarations(call).filter(ast.isKindDeclaration)]
    .filter((kind) => kind.category === category && isMisspelling(name, kind.name))
    .map((kind) => kind.name);
  const [meant, ...others] = new Set(spelled.length > 0 ? spelled : similar);
  return meant && others.length === 0 ? kindNamed(call, meant, category, catalog) : undefined;
}
