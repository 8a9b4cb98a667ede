/** The lines of an algorithm box that say where `gradient` comes from, and what an asynchronous server replies. */
import { latexLabel } from '../../runtime/charts/files/latex-label.ts';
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

/** Surrounds the `update` of an asynchronous server with its messages. `ahead` and `message`: see `BodyUse`. */
export function serverStep(
  update: readonly string[],
  ahead: readonly number[],
  message: string | undefined,
  notation: BodyNotation,
): string[] {
  const { symbol, variable, legend } = notation;
  const defined = (name: string): string => {
    legend.add(`$${symbol(name)}$ is ${MEANINGS.get(name)}`);
    return symbol(name);
  };
  const sender = defined('sender');
  const gradient = variable('gradient');
  if (message) legend.add(`$${gradient}$ is ${latexLabel(message)}`);
  const received = message ? gradient : `${gradient} = ${localGradient(sender, defined('computedAt'), notation)}`;
  const limits = ahead.map((limit) => (Number.isFinite(limit) ? limit : '$\\infty$')).join(' or ');
  const isBounded = ahead.some(Number.isFinite);
  if (isBounded)
    legend.add(`a worker waits while its count of messages exceeds the slowest worker's by more than ${limits}`);
  return [
    `\\State receive $${received}$ from $${sender}$`,
    ...update,
    `\\State send $x$ to $${sender}$${isBounded ? ' once it may continue' : ', which continues from there'}`,
  ];
}
