/** Completion behind `vary` and `search`: the names that the experiment uses and that nothing declares yet. */
import { AstUtils } from 'langium';
import { CompletionItemKind } from 'vscode-languageserver';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { expectationAt } from '../../semantics/expectation.ts';
import { referredName } from '../../semantics/names/referred-name.ts';
import { isCallee, resolveName } from '../../semantics/names/resolve.ts';
import { localsOf, reachableDeclarations } from '../../semantics/names/scope-provider.ts';
import { describeType } from '../../semantics/types.ts';
import { MISSING_NAME } from '../../syntax/recover.ts';
import type { Offer } from './offer.ts';

/** In the order of their first use. */
export function openNameOffers(axis: ast.Axis, catalog: Catalog): Offer[] {
  const line = axis.$container;
  const isAlone = line.axes.length === 1 && line.values?.$cstNode?.text === MISSING_NAME;
  return AstUtils.streamAllContents(line.$container)
    .filter(ast.isNameReference)
    .filter((use) => AstUtils.getContainerOfType(use, ast.isVary) !== line && isOpen(use, catalog))
    .toArray()
    .map((use, order) => {
      const name = referredName(use);
      const type = expectationAt(use, catalog)?.type;
      return {
        label: name,
        kind: CompletionItemKind.Variable,
        rank: 0,
        order,
        detail: `not declared yet${type && type.is !== 'unknown' ? `: ${describeType(type)}` : ''}`,
        ...(isAlone && { snippet: `${name} = $0` }),
      };
    });
}

/** The text around the cursor is not linked, so declarations are looked up by name. */
function isOpen(use: ast.NameReference, catalog: Catalog): boolean {
  if (isCallee(use)) return false;
  const name = referredName(use);
  const declared = [...localsOf(use), ...reachableDeclarations(use, catalog)];
  return name !== MISSING_NAME && !declared.some((one) => one.name === name) && resolveName(use, catalog) === undefined;
}
