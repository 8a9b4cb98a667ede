/**
 * An expression in canonical spelling, independent of white space and trailing commas. It is used for labels of kinds and
 * texts of claims, so that formatting a file does not rename its results.
 */
import { type AstNode, GrammarAST } from 'langium';
import { spellQuantity } from '../../../runtime/base/units/quantity.ts';
import { leavesOf } from '../../syntax/walk-tree.ts';
import { spanOf } from '../span.ts';

const TIGHT_BEFORE = new Set([',', ')', ']', ':']);
const TIGHT_AFTER = new Set(['(', '[']);
/** A minus after one of these is a sign. */
const BEFORE_SIGN = /^(?:[-+*/^(,:=<>[]|\.\.<?|[<>=!]=|and|or|not|mod|div|xor|where|expect)$/;

export function canonicalText(node: AstNode): string {
  const root = node.$cstNode;
  const span = spanOf(node);
  if (!root || !span) return '';
  let text = '';
  let previous = '';
  let isSign = false;
  for (const leaf of leavesOf(root)) {
    if (leaf.hidden || leaf.offset < span.start || leaf.end > span.end) continue;
    const token = isQuantity(leaf.grammarSource) ? spellQuantity(leaf.text) : leaf.text;
    if (previous === ',' && (token === ')' || token === ']')) text = text.slice(0, -1);
    text += separator(previous, token, isSign) + token;
    isSign = token === '-' && (previous === '' || BEFORE_SIGN.test(previous));
    previous = token;
  }
  return text;
}

function separator(previous: string, token: string, afterSign: boolean): string {
  if (previous === '' || afterSign || TIGHT_BEFORE.has(token) || TIGHT_AFTER.has(previous)) return '';
  // The bracket of a call or an index directly follows its name; after an operator it opens a group.
  if ((token === '(' || token === '[') && /[\w)\]]$/.test(previous) && !BEFORE_SIGN.test(previous)) return '';
  return ' ';
}

function isQuantity(source: AstNode | undefined): boolean {
  return GrammarAST.isRuleCall(source) && source.rule.$refText === 'QUANTITY';
}
