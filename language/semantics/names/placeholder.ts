/** `_` names a value that is not needed. A loop or a `let` can declare it again, after which it cannot be read. */
import type { AstNode } from 'langium';
import * as ast from '../../generated/ast.ts';
import { isSameDeclaration } from '../../same-file.ts';
import { isDeclaredAround, isLocal, localsAround } from '../bodies/body-locals.ts';
import type { SpottedIssue } from '../context.ts';
import { simpleError } from '../issues.ts';
import { declarationsNamed } from './declaration-index.ts';

const PLACEHOLDER = '_';

export const isPlaceholder = (node: AstNode | undefined): node is (ast.LetDeclaration | ast.Binding) & { name: '_' } =>
  (ast.isLetDeclaration(node) || ast.isBinding(node)) && node.name === PLACEHOLDER;

/** Such a `let` of an experiment is no column. */
export const isRepeatedColumn = (node: AstNode): boolean =>
  isPlaceholder(node) &&
  ast.isExperiment(node.$container) &&
  node.$container.statements.filter(isPlaceholder).length > 1;

export function ambiguousPlaceholder(use: ast.NameReference): SpottedIssue | undefined {
  const declared = use.target?.ref;
  if (!isPlaceholder(declared) || !isRepeated(declared, use)) return undefined;
  const message = '`_` cannot be used here, because it is declared several times';
  return { ...simpleError('name/ambiguous', message, 'give the value that you need a name'), spot: { node: use } };
}

function isRepeated(declared: AstNode, use: ast.NameReference): boolean {
  if (isLocal(declared)) return localsAround(use, PLACEHOLDER).filter((one) => isDeclaredAround(one, use)).length > 1;
  if (ast.isExperiment(declared.$container)) return isRepeatedColumn(declared);
  const [first, ...others] = declarationsNamed(use, PLACEHOLDER).filter(ast.isLetDeclaration);
  return others.some((other) => !isSameDeclaration(first, other));
}
