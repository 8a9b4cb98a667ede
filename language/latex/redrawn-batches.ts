/** Finds the calls whose fresh batch a later call uses again, as in sharpness-aware minimization. */
import { type AstNode, AstUtils } from 'langium';
import * as ast from '../generated/ast.ts';
import { referredName } from '../semantics/names/referred-name.ts';
import { isSet } from './call-formula.ts';
import type { Notation } from './formula.ts';

export interface RedrawnBatches {
  /** The statements before which the box draws the batch of their call. Empty if the legend must explain it instead. */
  readonly before: ReadonlyMap<ast.BodyStatement, ast.Call>;
}

/** `undefined` if each fresh batch is used only once. `references` are the names in the body. */
export function redrawnBatches(
  references: readonly ast.NameReference[],
  { isBuiltIn, argumentsOf }: Notation,
): RedrawnBatches | undefined {
  const calls = references
    .filter((one) => ['gradientAt', 'lossAt'].includes(referredName(one)) && isBuiltIn(one))
    .map(({ $container }) => $container)
    .filter(ast.isCall);
  const fresh = calls.filter((call) => isSet(argumentsOf(call).fresh));
  const isAlwaysFresh = (call: ast.Call): boolean => fresh.includes(call) && ast.isFlag(argumentsOf(call).fresh);
  const sizeOf = (call: ast.Call): string | undefined => argumentsOf(call).batch?.$cstNode?.text;
  const reuses = (call: ast.Call, drawn: ast.Call): boolean =>
    !isAlwaysFresh(call) && !argumentsOf(call).samples && sizeOf(call) === sizeOf(drawn) && mayFollow(call, drawn);
  if (!fresh.some((drawn) => calls.some((call) => reuses(call, drawn)))) return undefined;
  const entries = fresh.flatMap((call) => {
    const statement = isAlwaysFresh(call) ? statementOf(call) : undefined;
    const isAlone = calls.every(
      (other) => other === call || !AstUtils.hasContainerOfType(other, (one) => one === statement),
    );
    return statement && isAlone ? [[statement, call] as const] : [];
  });
  return { before: new Map(entries.length === fresh.length ? entries : []) };
}

function mayFollow(call: ast.Call, drawn: ast.Call): boolean {
  if (Number(call.$cstNode?.offset) > Number(drawn.$cstNode?.offset)) return true;
  const isCommonLoop = (node: AstNode): boolean =>
    (ast.isFor(node) || ast.isWhile(node)) && AstUtils.hasContainerOfType(drawn, (one) => one === node);
  return AstUtils.hasContainerOfType(call, isCommonLoop);
}

/** The assignment that evaluates the call exactly once, unlike one with the call in a condition or a list. */
function statementOf(node: AstNode): ast.LetDeclaration | ast.Assignment | undefined {
  const parent = node.$container;
  if (ast.isLetDeclaration(parent) || ast.isAssignment(parent)) return parent;
  const isOperand = ast.isArithmetic(parent) || ast.isUnary(parent) || ast.isArgument(parent) || ast.isCall(parent);
  return isOperand ? statementOf(parent) : undefined;
}
