/** The statements of a `fn` and the expressions that it returns, from the syntax tree alone. */

import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../generated/ast.ts';
import { directValuesOf } from '../../syntax/unpacking.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { calleeName } from '../expectation.ts';

export function resultsOf({ value, body }: ast.FnDeclaration): readonly ast.Expression[] {
  const returned = body
    ? nodesIn(body)
        .filter(ast.isReturn)
        .map((one) => one.value)
    : [value];
  // An unfinished line has no value.
  return returned.filter((one) => one !== undefined);
}

/** The first of them, which is usually the base case of a recursion. All have the same type. */
export const resultOf = (declaration: ast.FnDeclaration): ast.Expression | undefined => resultsOf(declaration)[0];

export function recursiveCallsIn(declaration: ast.FnDeclaration): readonly ast.Call[] {
  const code = declaration.body ?? declaration.value;
  return (code ? [code, ...nodesIn(code)] : [])
    .filter(ast.isCall)
    .filter((call) => calleeName(call) === declaration.name);
}

/** By the statement numbers of a definition. A function that is one expression has only this expression. */
export const statementsOfFn = ({ value, body }: ast.FnDeclaration): readonly AstNode[] =>
  body ? AstUtils.streamAllContents(body).filter(isNumbered).toArray().sort(byOffset) : value ? [value] : [];

const isNumbered = (node: AstNode): boolean =>
  ast.isBodyStatement(node) ? !directValuesOf(node) : ast.isFor(node.$container) && node === node.$container.filter;

const byOffset = (a: AstNode, b: AstNode): number => (a.$cstNode?.offset ?? 0) - (b.$cstNode?.offset ?? 0);
