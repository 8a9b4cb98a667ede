/** Converts the quantity at the cursor to other units that give exactly the same number: `100 Gbps` to `12.5 GB/s`. */
import { CstUtils, type LangiumDocument } from 'langium';
import type { Range } from 'vscode-languageserver';
import { baseUnitOf } from '../../../runtime/base/units/dimension.ts';
import { otherSpellings } from '../../../runtime/base/units/format.ts';
import { parseQuantity } from '../../../runtime/base/units/quantity.ts';
import * as ast from '../../generated/ast.ts';
import { type QuickFix, replaceNode } from './code-actions-edits.ts';

export function conversions({ parseResult, textDocument }: LangiumDocument, { start, end }: Range): QuickFix[] {
  const tree = parseResult.value.$cstNode;
  const node = tree && CstUtils.findLeafNodeAtOffset(tree, textDocument.offsetAt(start))?.astNode;
  if (!ast.isQuantity(node) || !node.$cstNode || textDocument.offsetAt(end) > node.$cstNode.end) return [];
  const quantity = parseQuantity(node.text ?? '');
  if (!quantity) return [];
  const { value, unit } = quantity;
  return otherSpellings(value, baseUnitOf(unit.dimension))
    .filter((text) => {
      const other = parseQuantity(text);
      return other?.value === value && other.unit.symbol !== unit.symbol;
    })
    .map((text) => ({ title: `Write it as \`${text}\``, edits: replaceNode(node, text) }));
}
