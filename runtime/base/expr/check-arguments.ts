/** Checks the arguments of built-in functions and operators, as far as their values are known before a run. */
import type { Expr } from '../../api/expr.ts';
import type { Signature } from '../../api/function.ts';
import type { Finding } from '../../api/issue.ts';
import { checkParamValue } from './check-param.ts';
import { FOLDS } from './folds.ts';
import { asKindParam } from './function-param.ts';
import { FUNCTIONS } from './functions.ts';
import { namesIn, partsOf } from './walk.ts';

/** A warning, because a run accepts many such values, and the other points of a sweep may be valid. */
const ARGUMENT_RANGE = { code: 'argument/range', severity: 'warning' } as const;

/** The first argument that is out of range. `args` are by parameter, and `undefined` where they are not known. */
export function checkArguments(
  { name, params, checkTogether }: Signature,
  args: readonly unknown[],
): Finding | undefined {
  const conflict = checkTogether?.(args as never);
  if (conflict) return { ...ARGUMENT_RANGE, ...conflict };
  for (const [i, param] of params.entries()) {
    const scalar = typeof args[i] === 'number' && !Number.isNaN(args[i]) && asKindParam(param);
    const problem = scalar && checkParamValue(scalar, args[i]);
    if (!problem) continue;
    return {
      ...ARGUMENT_RANGE,
      message: `\`${param.name}\` of \`${name}\` ${problem}`,
      hint: param.rangeHint,
      param: param.name,
    };
  }
  return undefined;
}

/** The signature for the `args` of a call or a fold, if it restricts their values. */
function restrictionsOf(expr: Expr): Signature | undefined {
  if (expr.op === 'fold') {
    const fold = FOLDS.find(({ name }) => name === expr.fn);
    return fold?.extraParams && { ...fold, params: fold.extraParams };
  }
  const fn = expr.op === 'call' ? FUNCTIONS.find(({ name }) => name === expr.fn) : undefined;
  return fn && (fn.checkTogether || fn.params.some(({ min, max }) => (min ?? max) !== undefined)) ? fn : undefined;
}

const isIntegerDivision = (expr: Expr): boolean =>
  expr.op === 'binary' && (expr.operator === 'mod' || expr.operator === 'div');

const restricted = new WeakMap<Expr, boolean>();

/** Whether `checkOperations` can find anything in an expression. */
export function hasRestrictions(expr: Expr): boolean {
  if (expr.op === 'literal' || expr.op === 'name') return false;
  const result =
    restricted.get(expr) ??
    (expr.op === 'index' ||
      (expr.op === 'apply' && hasRestrictions(expr.body)) ||
      isIntegerDivision(expr) ||
      restrictionsOf(expr) !== undefined ||
      partsOf(expr).some(hasRestrictions));
  restricted.set(expr, result);
  return result;
}

/** Returns `undefined` for a value that is not known. */
export type KnownValue = (expr: Expr) => unknown;

/** The subexpressions that are certainly evaluated. */
export function evaluatedParts(expr: Expr, known: KnownValue): readonly Expr[] {
  if (expr.op === 'comprehension') return [];
  if (expr.op === 'if') {
    const holds = known(expr.condition);
    return holds === undefined ? [expr.condition] : [expr.condition, holds ? expr.whenTrue : expr.whenFalse];
  }
  const isLogical = expr.op === 'binary' && (expr.operator === 'and' || expr.operator === 'or');
  return isLogical && known(expr.left) !== (expr.operator === 'and') ? [expr.left] : partsOf(expr);
}

/** The first call, index or integer division of an expression that gets a value outside its range. */
export function checkOperations(expr: Expr, known: KnownValue): Finding | undefined {
  if (!hasRestrictions(expr) || expr.op === 'at') return undefined;
  for (const part of evaluatedParts(expr, known)) {
    const finding = checkOperations(part, known);
    if (finding) return finding;
  }
  if (expr.op === 'binary' && isIntegerDivision(expr) && known(expr.right) === 0) {
    return { ...ARGUMENT_RANGE, message: `\`${expr.operator}\` divides by 0` };
  }
  if (expr.op === 'apply') return checkOperations(expr.body, (body) => known({ ...expr, body }));
  if (expr.op === 'index') return checkIndices(known(expr.target), expr.indices.map(known));
  if (expr.op !== 'call' && expr.op !== 'fold') return undefined;
  const signature = restrictionsOf(expr);
  return signature && checkComputedArguments(signature, expr.args, expr.args.map(known));
}

/** Omits what the constant arguments alone show, because that is reported where they are written. */
export function checkComputedArguments(
  signature: Signature,
  exprs: readonly Expr[],
  args: readonly unknown[],
): Finding | undefined {
  const finding = checkArguments(signature, args);
  if (!finding) return undefined;
  const constants = args.map((value, i) => (i >= exprs.length || isConstant(exprs[i]) ? value : undefined));
  return checkArguments(signature, constants) ? undefined : finding;
}

/** `worker` and the other primitives of bodies are calls that read no name. */
const callsPrimitive = (expr: Expr): boolean =>
  (expr.op === 'call' && !FUNCTIONS.some(({ name }) => name === expr.fn)) || partsOf(expr).some(callsPrimitive);

const isConstant = (expr: Expr): boolean => namesIn(expr).size === 0 && !callsPrimitive(expr);

/** The `param` of a finding about an index. */
export const INDEX = '[]';

function checkIndices(list: unknown, [index, ...rest]: readonly unknown[]): Finding | undefined {
  if (!Array.isArray(list) || typeof index !== 'number') return undefined;
  if (index in list) return checkIndices(list[index], rest);
  return { ...ARGUMENT_RANGE, message: `expected an index in 0 .. ${list.length - 1}, found ${index}`, param: INDEX };
}
