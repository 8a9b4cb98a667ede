/** Finds targets of `until` and `stepsTo` that stop a run at once, or that it can hardly meet. */
import { AstUtils } from 'langium';
import type { Issue } from '../../../runtime/api/issue.ts';
import type { Train } from '../../../runtime/api/plan.ts';
import { formatQuantity } from '../../../runtime/base/units/format.ts';
import * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { code, replaceBy, warning } from '../issues.ts';
import { foldOfCall } from '../values/elaborate-fold.ts';
import { type Compared, outermostConjunction } from './compared-result.ts';
import type { KnownResults } from './known-results.ts';
import { certainResult } from './value-ranges.ts';

const CODE = 'metric/target';
/** From these values on, a target waits for a run to blow up, or to escape from a point. */
const BLOW_UP = { loss: 100, others: 1 };

export function checkUntil({ until }: ast.Train, { stop }: Train, known: KnownResults, context: Context): void {
  if (!until || ast.isFlag(until) || stop.form !== 'until' || known.metricsIn(stop.condition).length > 0) return;
  const message = 'this condition reads no metric, so it is the same at every step';
  context.report({ ...warning(CODE, message, 'compare a metric, as in `until loss <= 0.1`'), spot: { node: until } });
}

/** Whether the comparison must hold for a run to stop, or for `stepsTo`. */
export function isTarget(node: ast.Comparison): boolean {
  const condition = outermostConjunction(node);
  const parent = condition.$container;
  if (ast.isArgument(parent)) return ast.isCall(parent.$container) && foldOfCall(parent.$container)?.over === 'steps';
  return ast.isTrain(parent) && parent.until === condition;
}

export function wrongTarget(compared: Compared, known: KnownResults): Issue | undefined {
  const { node, operator, result, resultText, limitText, unit, sides } = compared;
  const metrics = known.metricsIn(result);
  if (known.metricsIn(compared.limit).length > 0 || metrics.some(({ name }) => name === 'diverged')) return undefined;
  const isBudget = metrics.some(({ isCumulative }) => isCumulative);
  const better = isBudget ? result.op === 'name' && 'higher' : known.directionOf(result);
  // Beside a target, a budget is a constraint: `stepsTo(loss < 0.1 and wallClock < 1 s)`.
  const isAlone = !AstUtils.streamAst(outermostConjunction(node)).some(ast.isLogical);
  if (!better || operator === '!=' || (isBudget && !isAlone)) return undefined;
  const expected = `${better === 'lower' ? '<' : '>'}${operator.endsWith('=') ? '=' : ''}`;
  const corrected = `${resultText} ${expected} ${limitText}`;
  const withFix = (message: string): Issue => ({
    ...warning(CODE, message, `write ${code(corrected)}`),
    fixes: [replaceBy(corrected)],
  });
  if (
    resultText === 'loss' &&
    !operator.startsWith('>') &&
    sides.every((one) => one.limit[1] === 0 && one.result[0] === 0)
  )
    return warning(CODE, 'this target needs a loss of exactly 0', 'choose a small positive value, such as `1e-6`');
  if (operator === '==') {
    const isExact = !unit && sides.every(({ limit }) => Number.isInteger(limit[0]));
    return isExact
      ? undefined
      : withFix('a run can pass this target without meeting it, because `==` compares all digits');
  }
  const initial = sides.map(({ pick }) => (result.op === 'name' ? known.initialValue(result.name, pick) : undefined));
  const holdsAtStart = sides.map(({ limit }, i) =>
    initial[i] === undefined ? undefined : certainResult(operator, [initial[i], initial[i]], limit),
  );
  const isReversed = operator !== expected;
  if (holdsAtStart.every(Boolean) && isAlone) {
    const message = `this target is met before the first step, where ${code(resultText)} is ${formatQuantity(initial[0]!, unit)}`;
    return isReversed ? withFix(message) : warning(CODE, message, `choose a ${better} target`);
  }
  const large = metrics.some(({ name }) => /loss$/i.test(name)) ? BLOW_UP.loss : BLOW_UP.others;
  const awaitsGrowth = better === 'lower' && sides.every(({ limit }) => limit[0] >= large);
  // Beside another condition, a reversed one is a constraint: `until accuracy >= 80% and loss >= 0.1`.
  if (!isReversed || !isAlone || awaitsGrowth || holdsAtStart.includes(false)) return undefined;
  return withFix(
    `this target asks for a ${better === 'lower' ? 'higher' : 'lower'} ${code(resultText)}, but ${better} is better`,
  );
}
