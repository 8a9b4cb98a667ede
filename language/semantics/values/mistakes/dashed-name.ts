/** Names with hyphens, such as `llama-3-8b`, which the parser reads as subtractions. */
import { AstUtils } from 'langium';
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import * as ast from '../../../generated/ast.ts';
import { type SpottedIssue, sourceText } from '../../context.ts';
import { categoryFor, expectationAt } from '../../expectation.ts';
import { dashedKindAt } from './kinds-called.ts';

/** If so, the expression is arithmetic as it was parsed. */
export const startsWithDeclaredName = (node: ast.Expression): boolean =>
  AstUtils.streamAst(node).filter(ast.isNameReference).head()?.target?.ref !== undefined;

/** Only where a kind is expected, so that no valid subtraction is reported. */
export function dashedName(node: ast.Expression, catalog: Catalog): SpottedIssue | undefined {
  if (!ast.isArithmetic(node) || node.operator !== '-' || ast.isArithmetic(node.$container)) return undefined;
  const text = sourceText(node);
  if (!/^[A-Za-z][\w./]*-\w/.test(text) || startsWithDeclaredName(node)) return undefined;
  const expected = expectationAt(node, catalog);
  const category = expected && categoryFor(expected);
  // A parameter that takes a number or a kind can have a misspelt subtraction.
  const dashed = category && dashedKindAt(text, expected.type.is === 'kind' ? category : undefined, catalog);
  if (!dashed) return undefined;
  const rest = text.slice(dashed.written.length);
  const fixes = dashed.issue.fixes?.map((fix) => ({ ...fix, replacement: fix.replacement + rest }));
  return { ...dashed.issue, fixes, spot: { node } };
}
