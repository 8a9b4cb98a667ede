/** Whether lower or higher values of an expression are better. It is certain if the expression is monotonic in its metrics. */

import type { Expr } from '../../api/expr.ts';
import type { Direction } from '../../api/run.ts';
import { asCurveValue } from '../../base/expr/curve-value.ts';
import { partsOf } from '../../base/expr/walk.ts';

export interface DirectionContext {
  isMetric(name: string): boolean;
  directionOf(metric: string): Direction | undefined;
  /** Whether no value of a metric, an axis or a column of axes is negative. */
  isNonNegative(name: string): boolean;
  /** Whether it is a metric at the start of the run, such as `loss[step: 0]`. */
  isStart(expr: Expr): boolean;
}

/** Functions and folds whose result never falls when an argument rises. */
export const MONOTONIC: ReadonlySet<string> = new Set(
  'min max clip floor ceil round sqrt log log2 exp tanh mean median quantile'.split(' '),
);

/** 1 if higher is better, -1 if lower is better, 0 for a constant, and NaN if it is not known. */
type Sign = number;

const SIGNS = { higher: 1, lower: -1, unknown: Number.NaN } as const;

const agreed = (a: Sign, b: Sign): Sign => (a === 0 ? b : b === 0 || a === b ? a : SIGNS.unknown);

/** The columns of `expr` must be inlined. */
export function inferDirection(expr: Expr, context: DirectionContext): Direction | undefined {
  function signOf(part: Expr): Sign {
    if (part.op === 'name') return context.isMetric(part.name) ? SIGNS[context.directionOf(part.name) ?? 'unknown'] : 0;
    if (part.op === 'apply' && part.better) return SIGNS[part.better];
    if (part.op === 'at') return signOf(part.target);
    if (asCurveValue(part)) return signOf(partsOf(part)[0]);
    if (part.op === 'unary') return -signOf(part.value);
    if (part.op === 'binary') return signOfBinary(part);
    const signs = partsOf(part).map(signOf);
    if (part.op === 'if') {
      const jump = Math.sign(constantOf(part.whenTrue) - constantOf(part.whenFalse));
      return signs[0] === 0 ? signs.reduce(agreed) : signs[0] * jump;
    }
    if ('fn' in part && MONOTONIC.has(part.fn)) return signs.reduce(agreed);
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
    sign === 0 || isNonNegative(factor) ? sign : sign * Math.sign(constantOf(factor));

  function isNonNegative(part: Expr): boolean {
    if (part.op === 'name') return context.isNonNegative(part.name);
    if (part.op === 'at' || (part.op === 'fold' && MONOTONIC.has(part.fn))) return isNonNegative(part.target);
    if (asCurveValue(part)) return isNonNegative(partsOf(part)[0]);
    if (part.op === 'call') return ['abs', 'sqrt', 'exp'].includes(part.fn);
    const keepsSign = part.op === 'binary' ? part.operator !== '-' : part.op === 'apply' && part.better;
    return keepsSign ? partsOf(part).every(isNonNegative) : constantOf(part) >= 0;
  }

  function readsOwnPoint(part: Expr): boolean {
    if (part.op === 'at' || (part.op === 'fold' && part.over !== null) || context.isStart(part)) return false;
    return part.op === 'name' ? context.isMetric(part.name) : partsOf(part).some(readsOwnPoint);
  }

  const sign = signOf(expr);
  return sign > 0 ? 'higher' : sign < 0 ? 'lower' : undefined;
}

/** NaN unless it is a number as written. */
function constantOf(expr: Expr): number {
  if (expr.op === 'unary') return -constantOf(expr.value);
  return expr.op === 'literal' ? Number(expr.value) : Number.NaN;
}
