/** The place of a finding about a body: its statement or the statement of a function that it calls, otherwise the name of the declaration. */
import { type AstNode, AstUtils } from 'langium';
import type { Body } from '../../../runtime/api/body.ts';
import type { Finding } from '../../../runtime/api/issue.ts';
import type { Model } from '../../generated/ast.ts';
import { isFnDeclaration, isNameReference } from '../../generated/ast.ts';
import type { Spot } from '../context.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { wholeModel } from '../names/visible-declarations.ts';
import { sourceOfBody } from './elaborate-body.ts';
import { statementsOfFn } from './fn-results.ts';

/** `undefined` where the body is in another file or was not written in one. */
export function spotInBody(
  { body }: { readonly body?: Body },
  { statement, inFunction }: Pick<Finding, 'statement' | 'inFunction'>,
  { model }: { readonly model: Model },
): Spot | undefined {
  const source = body && sourceOfBody(body);
  if (!source || wholeModel(source.declaration) !== model) return undefined;
  const inner = inFunction && spotInFunction(inFunction, source.declaration, model);
  if (inner) return inner;
  const node = statement === undefined ? undefined : source.nodes[statement];
  return node ? { node } : { node: source.declaration, property: 'name' };
}

/** `undefined` unless the function is in the file. An imported function can call another one with the same name. */
export function spotInFunction(
  { name, statement }: NonNullable<Finding['inFunction']>,
  caller: AstNode,
  model: Model,
): Spot | undefined {
  const declaration = declarationsNamed(caller, name).find(isFnDeclaration);
  if (!declaration || wholeModel(declaration) !== model || !uses(caller, declaration)) return undefined;
  const node = statementsOfFn(declaration)[statement];
  return node && { node };
}

/** Whether `user` names the declaration, directly or through other declarations. */
function uses(user: AstNode, declaration: AstNode): boolean {
  const reached = new Set([user]);
  for (const node of reached) {
    for (const { target } of AstUtils.streamAst(node).filter(isNameReference)) {
      if (target?.ref === declaration) return true;
      if (target?.ref) reached.add(target.ref);
    }
  }
  return false;
}
