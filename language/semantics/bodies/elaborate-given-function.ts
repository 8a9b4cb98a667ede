/** Elaborates calls of the functions of topologies and algorithms, such as `neighbors(r)`, and checks where they are used. */

import { AstUtils } from 'langium';
import type { Expr } from '../../../runtime/api/expr.ts';
import { LIST_CALLS, LIST_FUNCTIONS } from '../../../runtime/base/expr/list-functions.ts';
import { NOT_GIVEN } from '../../../runtime/base/expr/not-given.ts';
import { type CallExpr, findCall } from '../../../runtime/base/expr/walk.ts';
import { NETWORK_FUNCTIONS } from '../../../runtime/bodies/functions/network-names.ts';
import { isRandomCall } from '../../../runtime/bodies/functions/random-functions.ts';
import * as ast from '../../generated/ast.ts';
import { BROKEN, type Context, type Elaborated, sourceText } from '../context.ts';
import { checkConstantArguments } from '../functions/check-constant-arguments.ts';
import { orderedArguments } from '../functions/ordered-arguments.ts';
import { typeOfFunctionParam, usageOf } from '../functions/param-types.ts';
import { paramIn } from '../functions/signatures.ts';
import { simpleError, unknownName } from '../issues.ts';
import { nodeOfCall } from '../methods/elaborate-word.ts';
import { methodAround } from '../methods/method-around.ts';
import { adviceForCall } from '../names/functions-elsewhere.ts';
import { elaborateAs, isDefined, literal } from '../values/elaborate-expression.ts';
import { bodyAround } from './body-locals.ts';
import type { GivenFunction } from './given-names.ts';
import { elaborateListCall, itemTypeOf } from './list-operations.ts';
import { topologyFirst, unnamedWeight, weightByName } from './networkx-arguments.ts';

export function elaborateGivenFunction(node: ast.Call, fn: GivenFunction, context: Context): Elaborated {
  const { name, params } = fn;
  const issue = topologyFirst(node, fn, context) ?? weightByName(node, fn) ?? unnamedWeight(node, fn, context);
  if (issue) {
    context.report(issue);
    return { type: fn.gives, expr: undefined };
  }
  const values = argumentsByParam(node, fn, context)?.map((argument, i) => {
    const expected = { type: typeOfFunctionParam(params[i]), what: `\`${params[i].name}\` of \`${name}\`` };
    return argument && elaborateAs(argument.value, expected, context);
  });
  if (!values) return { type: fn.gives, expr: undefined };
  const [first = BROKEN] = values;
  const ofList = LIST_FUNCTIONS.find((one) => one.name === name);
  if (ofList) return elaborateListCall(node, ofList, first, context);
  checkConstantArguments(
    node,
    fn,
    values.map((value, i) => (params[i].takes === 'topology' ? undefined : value?.expr)),
    context,
  );
  const args = values.map((value) => (value ? value.expr : literal(NOT_GIVEN)));
  const expr: Expr | undefined = args.every(isDefined) ? { op: 'call', fn: name, args } : undefined;
  return {
    type: fn.gives.is === 'unknown' ? itemTypeOf(first.type) : fn.gives,
    expr: expr && checkAvailable(node, expr, context) ? expr : undefined,
  };
}

/** Up to the last parameter that has an argument; `undefined` after an error. */
function argumentsByParam(
  node: ast.Call,
  fn: GivenFunction,
  context: Context,
): readonly (ast.Argument | undefined)[] | undefined {
  const { name, params } = fn;
  const required = params.filter(({ optional }) => !optional);
  const hasOption = fn.yieldsToKinds && node.args.some((argument) => paramIn(fn, argument)?.optional);
  if (node.args.length === required.length && !hasOption)
    return orderedArguments(node, { ...fn, params: required }, context);
  const unknown = node.args.find((argument) => argument.name && !paramIn(fn, argument));
  if (unknown?.name) {
    const issue = unknownName(
      `parameter of \`${name}\` called`,
      unknown.name,
      params.map((param) => param.name),
    );
    const advice = adviceForCall(node);
    context.report({ ...issue, ...advice, spot: advice ? { node } : { node: unknown, property: 'name' } });
    return undefined;
  }
  const matched = params.map((param) => node.args.find((argument) => paramIn(fn, argument) === param));
  if (matched.filter(isDefined).length === node.args.length && required.every((_, i) => matched[i]))
    return matched.slice(0, matched.findLastIndex(isDefined) + 1);
  const count = node.args.filter((argument) => !(argument.name && paramIn(fn, argument)?.optional)).length;
  const message = `\`${name}\` takes ${required.length} ${required.length === 1 ? 'argument' : 'arguments'}, found ${count}`;
  context.report({ ...simpleError('argument/count', message, `\`${usageOf(name, params)}\``), spot: { node } });
  return undefined;
}

/** Reports a call, directly or through a `fn`, of a function that has no meaning at `node`. */
export function checkAvailable(node: ast.Call, expr: Expr, context: Context): boolean {
  const isInMethod = methodAround(node) !== undefined;
  if (!isInMethod && AstUtils.hasContainerOfType(node, ast.isFnDeclaration)) return true;
  const category = AstUtils.hasContainerOfType(node, ast.isParameter) ? undefined : bodyAround(node)?.category;
  if (category === 'algorithm') return true;
  const reasonAgainst = (call: CallExpr): string | undefined => {
    const ofList = LIST_CALLS.get(call.fn);
    if (ofList) return isInMethod ? `\`${ofList.name}\` of lists is not available in training methods` : undefined;
    const ofNetwork = NETWORK_FUNCTIONS.find(({ name }) => name === call.fn);
    if (category === 'topology') {
      const lacksTopology = ofNetwork && call.args.length < ofNetwork.params.length;
      return lacksTopology
        ? `in a topology, \`${call.fn}\` reads another topology and needs the argument \`of\``
        : undefined;
    }
    return ofNetwork || isRandomCall(call) ? `\`${call.fn}\` needs the body of an algorithm or a topology` : undefined;
  };
  const call = findCall(expr, (one) => !nodeOfCall(one) && reasonAgainst(one) !== undefined);
  if (!call) return true;
  const callee = sourceText(node.callee);
  const message = `${callee === call.fn ? '' : `\`${callee}\` cannot be called here: `}${reasonAgainst(call)}`;
  const hint = isInMethod ? 'a `fn` with a `vector` parameter has the functions of training methods' : undefined;
  context.report({ ...simpleError('body/place', message, hint), spot: { node } });
  return false;
}
