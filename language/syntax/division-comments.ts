/** Finds comments that were meant as a division: `n // 2` is `n` in this language, and half of it in Python. */

import { type AstNode, AstUtils, CstUtils, type LangiumDocument } from 'langium';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Issue } from '../../runtime/api/issue.ts';
import { likelyType } from '../editor/completion/wanted-type.ts';
import * as ast from '../generated/ast.ts';
import { givenNamesAt } from '../semantics/bodies/given-names.ts';
import { replaceBy, warning } from '../semantics/issues.ts';
import { declarationsNamed } from '../semantics/names/declaration-index.ts';
import { resolveName } from '../semantics/names/resolve.ts';
import { localsOf } from '../semantics/names/scope-provider.ts';

export interface DivisionComment {
  readonly issue: Issue;
  /** Offsets of the two slashes. */
  readonly start: number;
  readonly end: number;
}

/** A comment that is one number or one name. The rest of an expression can follow, or a comment of Python. */
const DIVISOR =
  /(?<=[\w)\]])([ \t]*)\/\/[ \t]*(?:(\d[\d_]*(?:\.\d+)?)(?=[ \t]*(?:$|[-+*)\]{#]))|([A-Za-z_]\w*)(?=(?: *[-+*] *\d+)?[ \t]*(?:$|#)))/gm;

export function divisionComments(document: LangiumDocument, catalog: Catalog): readonly DivisionComment[] {
  const root = document.parseResult.value.$cstNode;
  if (!root) return [];
  return [...document.textDocument.getText().matchAll(DIVISOR)].flatMap(({ 1: blanks, 2: number, 3: name, index }) => {
    const leaf = CstUtils.findLeafNodeAtOffset(root, index - 1);
    if (!leaf || leaf.hidden || leaf.end !== index || !isDividend(leaf.astNode, catalog)) return [];
    if (name !== undefined && (name === leaf.text || !isNumericVariable(name, leaf.astNode, catalog))) return [];
    const divisor = number ?? name;
    const start = index + blanks.length;
    const message = `\`//\` begins a comment, so \`${divisor}\` is not read`;
    const hint = `integer division is written \`${/^\w/.test(leaf.text) ? leaf.text : '(…)'} div ${divisor}\``;
    const isTight = document.textDocument.getText().startsWith(divisor, start + 2);
    const fixes = [{ ...replaceBy('div'), replacement: `${blanks ? '' : ' '}div${isTight ? ' ' : ''}` }];
    return [{ issue: { ...warning('comment/division', message, hint), fixes }, start, end: start + 2 }];
  });
}

/** After a literal or a kind, a comment notes another value to try: `8 // 16`. */
function isDividend(node: AstNode, catalog: Catalog): boolean {
  const name = ast.isCall(node) ? node.callee : node;
  if (!ast.isNameReference(name)) return ast.isGroup(node) || ast.isIndex(node);
  const meaning = resolveName(name, catalog)?.is;
  return meaning !== 'kind' && meaning !== 'declaration' && meaning !== 'choice';
}

function isNumericVariable(name: string, at: AstNode, catalog: Catalog): boolean {
  const constants = declarationsNamed(at, name).filter(ast.isLetDeclaration);
  const declared = localsOf(at).find((local) => local.name === name) ?? constants[0];
  if (!declared) return givenNamesAt(at).some((given) => given.name === name && given.type.is === 'number');
  if (AstUtils.hasContainerOfType(at, (around) => around === declared)) return false;
  return ['number', 'unknown'].includes(likelyType(declared, catalog).is);
}
