/** Resolves a name: first locals, then declarations, then the catalog, as far as the place allows. */

import { collectiveSpelled } from '../../../runtime/api/collective.ts';
import type { AnyDescriptor, Catalog } from '../../../runtime/api/descriptor.ts';
import type { MetricInfo } from '../../../runtime/api/run.ts';
import { FOLDS, type FoldInfo } from '../../../runtime/base/expr/folds.ts';
import { FUNCTIONS, type FunctionInfo } from '../../../runtime/base/expr/functions.ts';
import * as ast from '../../generated/ast.ts';
import { isLocal, type Local } from '../bodies/body-locals.ts';
import { type GivenFunction, type GivenName, givenAt, givenFunctionAt } from '../bodies/given-names.ts';
import { categoryFor, descriptorOfCall, expectationAt } from '../expectation.ts';
import { calledValue } from '../methods/called-value.ts';
import { metricNamed } from '../operations/metrics-of.ts';
import { kindByArguments } from '../values/kind-by-arguments.ts';
import { declarationsNamed } from './declaration-index.ts';
import { referredName } from './referred-name.ts';

export type Resolution =
  | { readonly is: 'axis'; readonly axis: ast.Axis }
  | { readonly is: 'let'; readonly declaration: ast.LetDeclaration }
  | { readonly is: 'declaration'; readonly declaration: ast.KindDeclaration }
  /** A name declared in a body, a function or a list. */
  | { readonly is: 'local'; readonly local: Local }
  /** A name or function that is predefined in bodies of a category. */
  | { readonly is: 'given'; readonly given: GivenName }
  | { readonly is: 'givenFunction'; readonly given: GivenFunction }
  /** A function declared in the file. */
  | { readonly is: 'ownFunction'; readonly declaration: ast.FnDeclaration }
  | { readonly is: 'choice'; readonly word: string; readonly doc: string }
  | { readonly is: 'metric'; readonly metric: MetricInfo }
  | { readonly is: 'kind'; readonly descriptor: AnyDescriptor }
  | { readonly is: 'function'; readonly fn: FunctionInfo }
  | { readonly is: 'fold'; readonly fold: FoldInfo };

export function isCallee(node: ast.NameReference): boolean {
  return ast.isCall(node.$container) && node.$container.callee === node;
}

/** Needs a linked document. */
export function resolveName(node: ast.NameReference, catalog: Catalog): Resolution | undefined {
  const name = referredName(node);
  if (isCallee(node) && !ast.isAxis(node.target?.ref)) {
    const value = calledValue(node.$container as ast.Call);
    if (ast.isKindDeclaration(value)) return { is: 'declaration', declaration: value };
    if (value) return { is: 'local', local: value };
    const own = declarationsNamed(node, name).find(ast.isFnDeclaration);
    if (own) return { is: 'ownFunction', declaration: own };
    const given = givenFunctionAt(node, name);
    const takesKind = given?.word && expectationAt(node.$container as ast.Call, catalog)?.type.is === 'kind';
    const isHidden = given?.yieldsToKinds && descriptorOfCall(node.$container as ast.Call, catalog);
    if (given && !takesKind && !isHidden) return { is: 'givenFunction', given };
    const fn = FUNCTIONS.find((f) => f.name === name);
    const descriptor = descriptorOfCall(node.$container as ast.Call, catalog);
    if (descriptor) return { is: 'kind', descriptor };
    const fold = FOLDS.find((f) => f.name === name);
    const isFold = !fn || (node.$container as ast.Call).args.some((argument) => argument.name === 'over');
    return fold && isFold ? { is: 'fold', fold } : fn && { is: 'function', fn };
  }
  const declared = node.target?.ref;
  if (ast.isAxis(declared)) return { is: 'axis', axis: declared };
  if (isLocal(declared)) return { is: 'local', local: declared };
  if (ast.isFnDeclaration(declared)) return { is: 'ownFunction', declaration: declared };
  if (ast.isLetDeclaration(declared)) return { is: 'let', declaration: declared };
  if (ast.isKindDeclaration(declared)) return { is: 'declaration', declaration: declared };
  const given = givenAt(node).names.find((one) => one.name === name);
  const expectation = expectationAt(node, catalog);
  const expected = expectation?.type;
  if (given && !((given.word || given.isCall) && (expected?.is === 'choice' || expected?.is === 'kind')))
    return { is: 'given', given };
  if (expected?.is === 'choice') {
    // `of: allreduce` is `of: allReduce`.
    const word = [name, collectiveSpelled(name)].find((one) => one && Object.hasOwn(expected.words, one));
    return word ? { is: 'choice', word, doc: expected.words[word] } : undefined;
  }
  const metric = metricNamed(node, name, catalog);
  if (metric && expected?.is !== 'kind') return { is: 'metric', metric };
  const category = expectation && categoryFor(expectation);
  const descriptor = category ? catalog.find(category, name) : kindByArguments(name, [], catalog);
  if (descriptor) return { is: 'kind', descriptor };
  const fn = FUNCTIONS.find((f) => f.name === name);
  return fn && expected?.is !== 'kind' ? { is: 'function', fn } : undefined;
}
