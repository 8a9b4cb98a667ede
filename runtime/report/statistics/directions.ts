/** Whether lower or higher values of an expression are better. It is certain if the expression is monotonic in its metrics. */

import type { Expr } from '../../api/expr.ts';
import type { Direction } from '../../api/run.ts';
import { listCallName } from '../../base/expr/call-names.ts';
import { asCurveValue } from '../../base/expr/curve-value.ts';
import { resultOfCall } from '../../base/expr/normal-form.ts';
import { namesIn, partsOf } from '../../base/expr/walk.ts';

export interface DirectionContext {
  isMetric(name: string): boolean;
  directionOf(metric: string): Direction | undefined;
  /** Whether no value of a metric, an axis or a column of axes is negative. */
  isNonNegative(name: string): boolean;
  /** The values of an expression of axes at the points; empty if they are unknown. */
  valuesOf(expr: Expr): readonly number[];
  /** Whether it is a metric at the start of the run, such as `loss[step: 0]`. */
  isStart(expr: Expr): boolean;
}

/** Functions and folds whose result never falls when an argument rises. */
export const MONOTONIC: ReadonlySet<string> = new Set(
  'min max clip floor ceil round sqrt log log2 exp tanh mean median quantile'.split(' '),
);

/** Functions of a list whose result never falls when an item rises. */
export const MONOTONIC_IN_ITEMS: ReadonlySet<string> = new Set([
  'sum',
  ...['min', 'max', 'mean', 'median', 'quantile'].map(listCallName),
]);

/** The lists of the loop variables around an expression. */
export type Loops = ReadonlyMap<string, Expr>;

export const NO_LOOPS: Loops = new Map();

export const loopsIn = (expr: Expr, outer: Loops): Loops =>
  expr.op === 'comprehension'
    ? new Map([...outer, ...expr.bindings.map(({ name, values }) => [name, values] as const)])
    : outer;

/** 1 if higher is better, -1 if lower is better, 0 for a constant, and NaN if it is not known. */
type Sign = number;

const SIGNS = { higher: 1, lower: -1, unknown: Number.NaN } as const;

const agreed = (a: Sign, b: Sign): Sign => (a === 0 ? b : b === 0 || a === b ? a : SIGNS.unknown);

/** `expr` must be in normal form. */
export function inferDirection(expr: Expr, context: DirectionContext, loops: Loops = NO_LOOPS): Direction | undefined {
  const sign = createSigns(context, loops).signOf(expr);
  return sign > 0 ? 'higher' : sign < 0 ? 'lower' : undefined;
}

/** For a list, these describe all its items. */
interface Signs {
  signOf(expr: Expr): Sign;
  isNonNegative(expr: Expr): boolean;
  readsOwnPoint(expr: Expr): boolean;
}

function createSigns(context: DirectionContext, loops: Loops): Signs {
  const inside = (loop: Expr): Signs => createSigns(context, loopsIn(loop, loops));
  const around = (variable: Expr): Signs =>
    createSigns(context, new Map([...loops].filter(([, list]) => list !== listOf(variable))));
  const listOf = (part: Expr): Expr | undefined => (part.op === 'name' ? loops.get(part.name) : undefined);

  function signOf(part: Expr): Sign {
    const list = listOf(part);
    if (list) return around(part).signOf(list);
    if (part.op === 'comprehension') {
      // Results must not decide which items there are.
      const deciding = [...part.bindings.map(({ values }) => values), ...(part.filter ? [part.filter] : [])];
      const inner = inside(part);
      return deciding.every((one) => one.op === 'list' || inner.signOf(one) === 0)
        ? inner.signOf(part.item)
        : SIGNS.unknown;
    }
    if (part.op === 'name') return context.isMetric(part.name) ? SIGNS[context.directionOf(part.name) ?? 'unknown'] : 0;
    if (part.op === 'apply' && part.better) return SIGNS[part.better];
    if (part.op === 'at') return signOf(part.target);
    if (asCurveValue(part)) return signOf(partsOf(part)[0]);
    if (part.op === 'unary') return -signOf(part.value);
    if (part.op === 'binary') return signOfBinary(part);
    const result = part.op === 'call' && part.definition && resultOfCall(part);
    if (result) return signOf(result);
    const signs = partsOf(part).map(signOf);
    if (part.op === 'if') {
      const jump = Math.sign(constantOf(part.whenTrue) - constantOf(part.whenFalse));
      return signs[0] === 0 ? signs.reduce(agreed) : signs[0] * jump;
    }
    if (part.op === 'list' || ('fn' in part && (MONOTONIC.has(part.fn) || MONOTONIC_IN_ITEMS.has(part.fn))))
      return signs.reduce(agreed, 0);
    if (part.op === 'index' && signs.slice(1).every((sign) => sign === 0)) return signs[0];
    return signs.every((sign) => sign === 0) ? 0 : SIGNS.unknown;
  }

  function signOfBinary({ operator, left, right }: Extract<Expr, { op: 'binary' }>): Sign {
    // In `time[alg: ring] / time` and `loss / loss[step: 0]`, the other value is a constant baseline.
    const a = readsOwnPoint(right) && !readsOwnPoint(left) ? 0 : signOf(left);
    const b = readsOwnPoint(left) && !readsOwnPoint(right) ? 0 : signOf(right);
    if (a === 0 && b === 0) return 0;
    switch (operator) {
      case '+':
      case 'and':
      case 'or':
        return agreed(a, b);
      case '-':
      case '>':
      case '>=':
        return agreed(a, -b);
      case '<':
      case '<=':
        return agreed(-a, b);
      case '*':
        return agreed(scaled(a, right), scaled(b, left));
      case '/':
        return b === 0 || isNonNegative(right) ? agreed(scaled(a, right), scaled(-b, left)) : SIGNS.unknown;
      case '^':
        if (a === 0) return b * Math.sign(Math.log(constantOf(left)));
        return b === 0 && isNonNegative(left) ? scaled(a, right) : SIGNS.unknown;
      default:
        return SIGNS.unknown;
    }
  }

  const scaled = (sign: Sign, factor: Expr): Sign =>
    sign === 0 || isNonNegative(factor)
      ? sign
      : holdsAtAllPoints(factor, (value) => value <= 0)
        ? -sign
        : SIGNS.unknown;

  const isNonNegative = (part: Expr): boolean =>
    hasNonNegativeForm(part) || holdsAtAllPoints(part, (value) => value >= 0);

  function hasNonNegativeForm(part: Expr): boolean {
    const list = listOf(part);
    if (list) return around(part).isNonNegative(list);
    if (part.op === 'comprehension') return inside(part).isNonNegative(part.item);
    if (part.op === 'span') return isNonNegative(part.from) && isNonNegative(part.to);
    if (part.op === 'list' || (part.op === 'call' && MONOTONIC_IN_ITEMS.has(part.fn)))
      return partsOf(part).every(isNonNegative);
    if (part.op === 'name') return context.isNonNegative(part.name);
    if (part.op === 'at' || (part.op === 'fold' && MONOTONIC.has(part.fn))) return isNonNegative(part.target);
    if (asCurveValue(part)) return isNonNegative(partsOf(part)[0]);
    const result = part.op === 'call' && part.definition && resultOfCall(part);
    if (result) return isNonNegative(result);
    if (part.op === 'call') return ['abs', 'sqrt', 'exp'].includes(part.fn);
    const keepsSign = part.op === 'binary' ? part.operator !== '-' : part.op === 'apply' && part.better;
    return Boolean(keepsSign) && partsOf(part).every(isNonNegative);
  }

  /** Empty if the expression reads results or loop variables. */
  function valuesOf(part: Expr): readonly number[] {
    if (part.op === 'literal') return [Number(part.value)];
    if (part.op === 'unary' && part.operator === '-') return valuesOf(part.value).map((value) => -value);
    return [...namesIn(part)].some((name) => context.isMetric(name) || loops.has(name)) ? [] : context.valuesOf(part);
  }

  function holdsAtAllPoints(part: Expr, holds: (value: number) => boolean): boolean {
    const values = valuesOf(part);
    return values.length > 0 && values.every(holds);
  }

  /** NaN unless it is the same number at all points. */
  function constantOf(part: Expr): number {
    const [first = Number.NaN, ...others] = valuesOf(part);
    return others.every((value) => value === first) ? first : Number.NaN;
  }

  function readsOwnPoint(part: Expr): boolean {
    const list = listOf(part);
    if (list) return around(part).readsOwnPoint(list);
    if (part.op === 'at' || (part.op === 'fold' && part.over !== null) || context.isStart(part)) return false;
    return part.op === 'name' ? context.isMetric(part.name) : partsOf(part).some(readsOwnPoint);
  }

  return { signOf, isNonNegative, readsOwnPoint };
}
