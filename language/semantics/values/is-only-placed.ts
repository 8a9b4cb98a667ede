/** Tells whether a file uses a topology only inside kinds that list its ranks, such as `placed`. */
import { type AstNode, AstUtils } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { descriptorOfCall } from '../expectation.ts';
import { wholeModel } from '../names/visible-declarations.ts';

/** `call` builds the topology. Names that stand for it are followed to their uses. */
export function isOnlyPlaced(call: AstNode, catalog: Catalog): boolean {
  const references = AstUtils.streamAst(wholeModel(call) ?? call)
    .filter(ast.isNameReference)
    .toArray();
  const isPlaced = (node: AstNode | undefined, followed: readonly AstNode[]): boolean => {
    if (!node || followed.includes(node)) return false;
    const kind = ast.isCall(node) ? descriptorOfCall(node, catalog) : undefined;
    if (kind?.category === 'topology' && kind.fabric && Object.hasOwn(kind.params, 'ranks')) return true;
    const uses = references.filter(({ target }) => target?.ref === node);
    if (uses.length === 0) return isPlaced(node.$container, followed);
    return uses.every((use) => isPlaced(use, [...followed, node]));
  };
  return isPlaced(call, []);
}
