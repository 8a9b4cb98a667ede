/** Explains where a claim and a table treat the same expression differently, and what a claim lacks to skip a run. */
import type { Expr } from '../../api/expr.ts';
import { normalForm } from '../../base/expr/normal-form.ts';
import { OPERATORS } from '../../base/expr/operators.ts';
import { namesIn, partsOf } from '../../base/expr/walk.ts';
import { formatQuantity } from '../../base/units/format.ts';
import type { Results } from '../results/results.ts';
import { valueOrMissing } from './bounds.ts';
import { createEstimator } from './estimates.ts';
import { withoutRaw } from './quantities.ts';

/** Relative difference that rounding errors do not reach. */
const ROUNDING = 1e-9;

/** A claim averages each metric first, and a table last. Names the first of `points` at which that matters. */
export function noteOnAveraging(condition: Expr, points: readonly number[], results: Results): string | undefined {
  if (results.nRepeats < 2) return undefined;
  const { quantities } = results;
  const estimator = createEstimator(results);
  const sides = sidesOf(normalForm(condition), results).filter(
    ({ expr }) => partsOf(quantities.resolve(expr)).length > 0,
  );
  for (const point of points) {
    for (const { expr, unit } of sides) {
      const ofClaim = valueOrMissing(quantities.resolve(expr), results.scopeAt(point));
      const ofTable = estimator.centreOf(expr, point).value;
      if (typeof ofClaim !== 'number' || typeof ofTable !== 'number') continue;
      if (!(Math.abs(ofClaim - ofTable) > ROUNDING * Math.abs(ofTable))) continue;
      const [claimed, shown] = [ofClaim, ofTable].map((value) => formatQuantity(value, unit));
      if (claimed === shown) continue;
      const isOfRun = (name: string): boolean =>
        quantities.runsRead(quantities.resolve({ op: 'name', name })) === 'one';
      const column = results.columns.find(({ name }) => namesIn(expr).has(name) && isOfRun(name));
      const metrics = [...namesIn(quantities.resolve(expr))]
        .filter(isOfRun)
        .map((name) => `\`mean(${withoutRaw(name)})\``);
      const where = point === points[0] ? '' : `at ${results.describePoint(point)}, `;
      const outside = column ? `\`mean(${column.name})\`` : '`mean(...)` around the expression';
      return `${where}the claim averages each metric first and gets ${claimed} (in a chart, use ${metrics.join(' and ')}), but tables and charts average last and show ${shown} (in a claim, write ${outside})`;
    }
  }
  return undefined;
}

function sidesOf(condition: Expr, results: Results): readonly { readonly expr: Expr; readonly unit: string }[] {
  if (condition.op === 'binary' && OPERATORS[condition.operator]?.isComparison)
    return partsOf(condition).map((expr) => ({ expr, unit: condition.unit ?? '' }));
  if (condition.op === 'at')
    return sidesOf(condition.target, results).map(({ expr, unit }) => ({ expr: { ...condition, target: expr }, unit }));
  const column = condition.op === 'name' && results.columns.find(({ name }) => name === condition.name);
  return (column ? [normalForm(column.expr)] : partsOf(condition)).flatMap((part) => sidesOf(part, results));
}

/** For a resolved condition that has no value because a run diverged. */
export function noteOnDirection(expr: Expr, results: Results): string | undefined {
  if (expr.op === 'fold' && ['min', 'max'].includes(expr.fn) && !results.quantities.directionOf(expr.target)) {
    return `\`${expr.fn}\` leaves out such runs if its value is marked with \`${expr.fn === 'min' ? 'lower' : 'higher'}IsBetter(...)\``;
  }
  return partsOf(expr)
    .map((part) => noteOnDirection(part, results))
    .find(Boolean);
}
