/**
 * One form for the signatures of all built-in functions: those of expressions, folds, the primitives of methods, the
 * functions of algorithms, and kinds that a method calls, as in `inner(x, g)`.
 */
import type { AstNode } from 'langium';
import type { Catalog, Category } from '../../../runtime/api/descriptor.ts';
import { FOLDS, type FoldInfo, paramsOfFold } from '../../../runtime/base/expr/folds.ts';
import type { FunctionParam, Signature } from '../../../runtime/base/expr/function-param.ts';
import { FUNCTIONS } from '../../../runtime/base/expr/functions.ts';
import { FOLD_NAMES, OVER_PARAM } from '../../../runtime/bodies/methods/words/folds.ts';
import { callOf } from '../../../runtime/bodies/methods/words/kind-calls.ts';
import type { Word } from '../../../runtime/bodies/methods/words/word.ts';
import { ALSO_FUNCTIONS, wordNamed } from '../../../runtime/bodies/methods/words/words.ts';
import * as ast from '../../generated/ast.ts';
import { givenFunctionAt } from '../bodies/given-names.ts';
import { sourceText } from '../context.ts';
import { calleeName, descriptorOfCall } from '../expectation.ts';
import { methodAround } from '../methods/method-around.ts';
import { resolveName } from '../names/resolve.ts';

export type { Signature };

export const signatureOfFold = (fold: FoldInfo): Signature => ({
  name: fold.name,
  doc: fold.doc,
  params: paramsOfFold(fold),
});

export const signatureOfWord = ({ name, doc, params }: Word): Signature => ({
  name,
  doc,
  params: FOLD_NAMES.includes(name) ? [...params, OVER_PARAM] : params,
});

/** The built-in functions of this name at a node. Some have two forms: `max(a, b)` and `max(time, over: size)`. */
export function signaturesNamed(node: AstNode, name: string): readonly Signature[] {
  const given = givenFunctionAt(node, name);
  if (given) return [given.word ? signatureOfWord(given.word) : given];
  const functions = FUNCTIONS.filter((fn) => fn.name === name);
  const folds = FOLDS.filter((fold) => fold.name === name);
  const statesDirection = ast.isBodyMeasure(node.$container) && folds.some(({ better }) => better);
  if (!methodAround(node) || statesDirection) return [...functions, ...folds.map(signatureOfFold)];
  const word = ALSO_FUNCTIONS.includes(name) ? wordNamed(name) : undefined;
  return word ? [signatureOfWord(word), ...functions] : functions;
}

/** The forms of the called function; the first fits the arguments best. Empty for a `fn`, and for creating a kind. */
export function signaturesOfCall(call: ast.Call, catalog: Catalog): readonly Signature[] {
  const category = appliedCategory(call, catalog);
  const word = category && wordNamed(callOf(category));
  if (word) return [{ name: sourceText(call.callee), doc: word.doc, params: word.params.slice(1) }];
  const meaning = ast.isNameReference(call.callee) ? resolveName(call.callee, catalog)?.is : undefined;
  if (meaning !== 'function' && meaning !== 'fold' && meaning !== 'givenFunction') return [];
  const unmatched = (signature: Signature): number => call.args.filter((one) => !paramIn(signature, one)).length;
  return signaturesNamed(call, calleeName(call) ?? '').toSorted((a, b) => unmatched(a) - unmatched(b));
}

/** The parameter that an argument sets, by its name or position. */
export function paramIn({ params }: Signature, argument: ast.Argument): FunctionParam | undefined {
  if (argument.name !== undefined) return params.find(({ name }) => name === argument.name);
  const namedOnly = params.filter(({ isNamedOnly }) => isNamedOnly).map(({ name }) => name);
  const position = argument.$container.args.filter(({ name = '' }) => !namedOnly.includes(name)).indexOf(argument);
  return params.filter(({ isNamedOnly }) => !isNamedOnly)[position] ?? params.find(({ isVariadic }) => isVariadic);
}

/** The parameter that an argument sets, if it belongs to a call of a built-in function. */
export function functionParamAt(argument: ast.Argument, catalog: Catalog): FunctionParam | undefined {
  const [signature] = ast.isCall(argument.$container) ? signaturesOfCall(argument.$container, catalog) : [];
  return signature && paramIn(signature, argument);
}

/** The category of the kind that a method applies to the arguments: `inner(x, g)`, `topK(1%)(g)`. */
function appliedCategory(call: ast.Call, catalog: Catalog): Category | undefined {
  if (!methodAround(call)) return undefined;
  const created = descriptorOfCall(call, catalog);
  if (created) return Object.keys(created.params).length === 0 ? created.category : undefined;
  return categoryOf(call.callee, catalog);
}

function categoryOf(node: ast.Expression | undefined, catalog: Catalog): Category | undefined {
  if (ast.isCall(node)) return descriptorOfCall(node, catalog)?.category;
  if (ast.isIndex(node)) return categoryOf(node.target, catalog);
  if (ast.isList(node)) return categoryOf(node.items[0], catalog);
  const meaning = ast.isNameReference(node) ? resolveName(node, catalog) : undefined;
  if (meaning?.is === 'kind') return meaning.descriptor.category;
  if (meaning?.is === 'declaration') return meaning.declaration.category;
  if (meaning?.is !== 'local') return undefined;
  const { local } = meaning;
  if (ast.isParameter(local)) return (local.type?.item ?? local.type)?.name as Category | undefined;
  return 'value' in local ? categoryOf(local.value, catalog) : undefined;
}
