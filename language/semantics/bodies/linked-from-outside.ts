/** A topology can declare a switch as a port, which the topology that includes it with `use` then links. */
import { type AstNode, AstUtils } from 'langium';
import { type Body, statementsIn } from '../../../runtime/api/body.ts';
import type { Finding } from '../../../runtime/api/issue.ts';
import { UNLINKED_SWITCH_CODE } from '../../../runtime/bodies/check-links.ts';
import * as ast from '../../generated/ast.ts';

/** Whether the finding is about an unlinked switch that a link in the file of `node` reaches, as in `box[0].nic`. */
export function isLinkedFromOutside({ code, statement }: Finding, body: Body | undefined, node: AstNode): boolean {
  if (code !== UNLINKED_SWITCH_CODE || !body) return false;
  const declaration = statementsIn(body.statements).find(({ at }) => at === statement);
  return AstUtils.streamAst(AstUtils.findRootNode(node))
    .filter(ast.isMember)
    .some(({ member }) => declaration?.do === 'node' && member.$refText === declaration.name);
}
