/** The lines of an algorithm box that say where `gradient` comes from, and what an asynchronous server replies. */
import { meanFormula, ofOtherWorker } from './call-formula.ts';
import { MEANINGS } from './formula.ts';
import type { BodyNotation } from './notation.ts';

function localGradient(worker: string, point: string, { symbol, isDeterministic }: BodyNotation): string {
  const batch = isDeterministic ? '' : `; ${symbol('random batch', worker)}`;
  return `\\nabla ${symbol('objective function', worker)}(${point}${batch})`;
}

/** For workers that wait for each other. `isCalled`: whether another method passes the gradient. */
export function gradientFormula(notation: BodyNotation, isCalled: boolean): string {
  const { symbol, variable, hasWorkers, averaging, isDeterministic } = notation;
  if (hasWorkers || averaging) {
    const other = symbol('other worker');
    const local = localGradient(other, variable('x', other), notation);
    return meanFormula({ plain: local, asFactor: local }, ofOtherWorker(notation));
  }
  if (isCalled) return '\\text{the gradient of this call}';
  return isDeterministic ? localGradient('', 'x', notation) : '\\text{the next stochastic gradient}';
}

/** Surrounds the `update` of an asynchronous server with its messages. `ahead`: see `GradientSource`. */
export function serverStep(update: readonly string[], ahead: readonly number[], notation: BodyNotation): string[] {
  const { symbol, variable, legend } = notation;
  const sender = symbol('sender');
  const point = symbol('computedAt');
  legend.add(`$${point}$ is ${MEANINGS.get('computedAt')}`);
  const limits = ahead.map((limit) => (Number.isFinite(limit) ? limit : '$\\infty$')).join(' or ');
  const wait = ahead.some(Number.isFinite)
    ? `, once its lead over the slowest worker, in gradients, is at most ${limits}`
    : '';
  return [
    `\\State receive $${variable('gradient')} = ${localGradient(sender, point, notation)}$ from the next worker that finishes, $${sender}$`,
    ...update,
    `\\State send $x$ to $${sender}$ for its next gradient${wait}`,
  ];
}
