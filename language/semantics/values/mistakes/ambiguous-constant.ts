/**
 * Explains a constant whose call fits two kinds of the same name, such as `let data = fromCsv("./a.csv")`. Its uses
 * cannot select the kind, because a declaration is checked and cached without them.
 */
import { AstUtils } from 'langium';
import { withArticle } from '../../../../runtime/api/categories.ts';
import type { Catalog } from '../../../../runtime/api/descriptor.ts';
import * as ast from '../../../generated/ast.ts';
import type { SpottedIssue } from '../../context.ts';
import { descriptorOfCall } from '../../expectation.ts';
import { simpleError } from '../../issues.ts';
import type { Type } from '../../types.ts';
import { withArguments } from './with-argument.ts';

/** The fix writes out a default that only the expected kind has. */
export function ambiguousConstant(use: ast.Expression, expected: Type, catalog: Catalog): SpottedIssue | undefined {
  const constant = ast.isNameReference(use) ? use.target?.ref : undefined;
  if (expected.is !== 'kind' || !ast.isLetDeclaration(constant) || !ast.isCall(constant.value)) return undefined;
  const call = constant.value;
  const found = descriptorOfCall(call, catalog);
  const meant = found && catalog.find(expected.category, found.name);
  if (!meant || call.args.some(({ name }) => name && !Object.hasOwn(meant.params, name))) return undefined;
  const name = Object.keys(meant.params).find(
    (one) => !Object.hasOwn(found.params, one) && typeof meant.params[one].default === 'boolean',
  );
  if (!name) return undefined;
  const text = String(meant.params[name].default);
  const wanted = withArticle(meant.category);
  const issue = simpleError(
    'type/mismatch',
    `\`${constant.name}\` is used as ${wanted}, but after \`let\`, \`${found.name}\` with these arguments is ${withArticle(found.category)}`,
    `add an argument that only ${wanted} has to the declaration, such as the default \`${name}: ${text}\``,
  );
  if (AstUtils.findRootNode(call) !== AstUtils.findRootNode(use)) return { ...issue, spot: { node: use } };
  const fixes = withArguments(call, { ...issue, addArgument: { name, text } }, catalog);
  return { ...issue, fixes: fixes.map((fix) => ({ ...fix, isLikely: true })), spot: { node: call } };
}
