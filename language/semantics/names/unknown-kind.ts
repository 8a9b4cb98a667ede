/** The hint and the fixes for a name that is no kind of the expected category. */
import { type AstNode, AstUtils } from 'langium';
import type { Catalog, Category } from '../../../runtime/api/descriptor.ts';
import type { Issue } from '../../../runtime/api/issue.ts';
import { isCalled } from '../../../runtime/api/other-names.ts';
import * as ast from '../../generated/ast.ts';
import { sourceText } from '../context.ts';
import { isOperation } from '../expectation.ts';
import { otherKindsHint, type Place, unknownKindHint } from './catalog-lookup.ts';
import { isTypoOf } from './nearest.ts';

/** A value of an axis is used in the operation of its experiment. */
export function placeOf(node: AstNode, category: Category, catalog: Catalog): Place {
  const operation = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements.find(isOperation);
  const line = operation ?? AstUtils.getContainerOfType(node, ast.isKindDeclaration);
  return { category, catalog, used: `${sourceText(line)} ${sourceText(node)}`.match(/\w+\b(?!\s*:)/g) ?? [] };
}

/** Keeps the suggestions of `issue` if they are typos or other names. Otherwise the whole catalog is searched. */
export function withCatalogHint(issue: Issue, name: string, place: Place): Issue {
  const { fixes = [], hint } = issue;
  // The compressor `qsgd` is no typo of the optimizer `sgd`.
  const isKind = place.catalog.kinds.some((kind) => kind.name === name);
  const isTypo = fixes.some((fix) => fix.isLikely || fix.isCertain || isTypoOf(name, fix.replacement));
  if (isTypo && !isKind) return issue;
  const found = unknownKindHint(
    name,
    place,
    fixes.map(({ replacement }) => replacement),
  );
  if (found) return { ...issue, hint: withRelatedKind(found, name, place), fixes: [], data: { isExplained: true } };
  return fixes.length > 0 || !hint ? issue : { ...issue, hint: `${hint}; ${otherKindsHint(name, place.category)}` };
}

/** Adds the kind that the first word of the name stands for: `asyncSgd` also leads to `asyncMomentum`. */
function withRelatedKind(hint: string, name: string, { category, catalog }: Place): string {
  const word = /^[A-Z]?[a-z]+/.exec(name)?.[0].toLowerCase();
  const related =
    word &&
    catalog.kinds.find((kind) => kind.category === category && kind.name.startsWith(word) && isCalled(kind, word));
  return related && !hint.includes(related.name) ? `${hint}; or use \`${related.name}\`` : hint;
}
