/** Leaves out of a completion the kinds that the line cannot take, although they have the right category. */
import { AstUtils } from 'langium';
import { COLLECTIVES, type CollectiveInfo } from '../../../runtime/api/collective.ts';
import type { AnyDescriptor } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { referredName } from '../../semantics/names/referred-name.ts';

/** `pretrain` takes only language models, and a collective only algorithms that have it. */
export function kindsThatFit(node: ast.NameReference): (kind: AnyDescriptor) => boolean {
  const { $container: line, $containerProperty: part } = usedAt(node);
  if ((ast.isPretrain(line) || ast.isCalibrate(line)) && part === 'workload')
    return (kind) => kind.category !== 'workload' || kind.model !== undefined;
  if (!(ast.isAllReduce(line) || ast.isRunCollective(line)) || part !== 'algorithm') return () => true;
  const hasCollective = algorithmsWith(line.collective);
  if (ast.isAllReduce(line)) return hasCollective;
  // `run` cannot call an algorithm that selects among others.
  return (kind) => hasCollective(kind) && !(kind.category === 'algorithm' && kind.candidates);
}

function algorithmsWith(collective: string | undefined): (kind: AnyDescriptor) => boolean {
  const infos: readonly CollectiveInfo[] = Object.values(COLLECTIVES);
  const { madeBy, lacking } = infos.find(({ word }) => word === collective) ?? {};
  if (!madeBy || !lacking) return () => true;
  return (kind) =>
    kind.category !== 'algorithm' ||
    (kind.candidates ?? kind.delegateFor ?? kind[madeBy]) !== undefined ||
    (madeBy === 'exchange' && kind.collectiveOf !== undefined);
}

/** The expression whose value is being written: the call of a name, or the use of the axis whose list it is in. */
function usedAt(node: ast.NameReference): ast.Expression {
  const value = ast.isCall(node.$container) && node.$containerProperty === 'callee' ? node.$container : node;
  const line = ast.isList(value.$container) ? value.$container.$container.$container : undefined;
  if (!ast.isVary(line) || line.axes.length !== 1) return value;
  const uses = AstUtils.streamAllContents(line.$container).filter(ast.isNameReference);
  return uses.find((use) => referredName(use) === line.axes[0].name) ?? value;
}
