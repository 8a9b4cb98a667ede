/**
 * The issue for a name that a method does not have. Its suggestions are the words of bodies, not topologies and models.
 */

import { withArticle } from '../../../runtime/api/categories.ts';
import { wordNamed } from '../../../runtime/bodies/methods/words/words.ts';
import * as ast from '../../generated/ast.ts';
import { localsAround } from '../bodies/body-locals.ts';
import { givenNamesAt } from '../bodies/given-names.ts';
import type { Context, SpottedIssue } from '../context.ts';
import { expectationAt } from '../expectation.ts';
import { functionsAt } from '../functions/lookup.ts';
import { unknownName } from '../issues.ts';
import { adviceForName, functionOfPython } from '../names/functions-elsewhere.ts';
import { referredName } from '../names/referred-name.ts';
import { visibleDeclarations } from '../names/visible-declarations.ts';
import { methodAround } from './method-around.ts';

/** `undefined` where a kind or a choice is expected, and outside of methods unless it is a name from Python. */
export function unknownWord(node: ast.NameReference | ast.Call, { catalog }: Context): SpottedIssue | undefined {
  const place = methodAround(node);
  const named = ast.isCall(node) ? node.callee : node;
  const expected = expectationAt(node, catalog);
  if (!ast.isNameReference(named) || expected?.param || expected?.type.is === 'kind') return undefined;
  const name = referredName(named);
  if (!place && !adviceForName(named)) return undefined;
  const hint = place && hintFor(name, place);
  if (!hint && ast.isCall(node) && functionOfPython(node)) return undefined;
  const declared = visibleDeclarations(node).filter(ast.isCall(node) ? ast.isFnDeclaration : ast.isLetDeclaration);
  const candidates = [
    ...localsAround(node),
    ...(ast.isCall(node) ? functionsAt(node, catalog) : givenNamesAt(node)),
    ...declared,
  ];
  const issue = unknownName(
    ast.isCall(node) ? 'function' : 'name',
    name,
    candidates.map((one) => one.name).filter(Boolean),
    hint,
  );
  return { ...issue, ...(!hint && adviceForName(named)), spot: { node: named } };
}

function hintFor(name: string, place: string): string | undefined {
  const word = wordNamed(name);
  if (word?.in && place !== 'fn' && !word.in.some((one) => one === place)) {
    return `it is only available in ${word.in.map(withArticle).join(' or ')}`;
  }
  if (word) return word.isName ? `write it without brackets: \`${name}\`` : `it is a function: \`${name}(…)\``;
  if (name === 'x' && place === 'problem') return 'declare the weights first: `state x = zeros(10)`';
  if (place === 'fn' && ['x', 'gradient', 'step', 'dimension'].includes(name)) return 'pass it as an argument';
  return undefined;
}
