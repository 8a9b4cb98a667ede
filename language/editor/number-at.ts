/** The number that the editor steps at a place of a file, with the range of its parameter. */
import type { AstNode, LangiumDocument, LeafCstNode } from 'langium';
import type { Position } from 'vscode-languageserver';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { NumberAnswer, NumberLimits } from '../../runtime/api/written-number.ts';
import { limitsOf } from '../../runtime/base/expr/check-param.ts';
import * as ast from '../generated/ast.ts';
import { paramAt } from '../semantics/expectation.ts';
import { spotAt } from './node-at.ts';

export const NUMBER_REQUEST = 'syncline/number';

/** The number at the cursor, also directly behind it; `null` for other places. */
export function numberAt(document: LangiumDocument, position: Position, catalog: Catalog): NumberAnswer | null {
  const { line, character } = position;
  const leaf =
    numberIn(document, position) ??
    (character > 0 ? numberIn(document, { line, character: character - 1 }) : undefined);
  if (!leaf) return null;
  const { astNode: node, range, text } = leaf;
  const parent = node.$container;
  const isNegated = ast.isUnary(parent) && parent.operator === '-';
  return { range, isNegated, limits: isNegated ? {} : limitsAt(node, text, catalog) };
}

function numberIn(document: LangiumDocument, position: Position): LeafCstNode | undefined {
  const spot = spotAt(document, position);
  return spot && /^\d/.test(spot.leaf.text) ? spot.leaf : undefined;
}

function limitsAt(node: AstNode, text: string, catalog: Catalog): NumberLimits {
  let value = node;
  while (ast.isList(value.$container)) value = value.$container;
  const match = ast.isArgument(value.$container) ? paramAt(value.$container, catalog) : undefined;
  if (match) return finite(limitsOf(match.param));
  // Numbers of steps, seeds and runs are whole.
  const isCount = /^[\d_]+$/.test(text) && !ast.isExpression(node.$container) && !ast.isLetDeclaration(node.$container);
  return isCount ? { min: 1, isWhole: true } : {};
}

/** The limits reach the editor as JSON, in which an infinite number would become `null`. */
function finite({ min, max, ...others }: NumberLimits): NumberLimits {
  return {
    ...others,
    ...(min !== undefined && { min: Math.max(min, -Number.MAX_VALUE) }),
    ...(Number.isFinite(max) && { max }),
  };
}
