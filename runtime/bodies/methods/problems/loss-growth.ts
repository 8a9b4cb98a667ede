/**
 * Tells a written absolute error from a squared one by how it grows. Far from the prediction, twice the label gives twice
 * an absolute, Huber or quantile loss, and four times a squared error, however they are written.
 */
import type { Body } from '../../../api/body.ts';
import { createStream } from '../../../base/random/random-stream.ts';
import { withMonitor } from '../../watch/monitor.ts';
import type { KindOf, Values } from '../run/machine.ts';
import { createLoss } from './create-loss.ts';

/** So large that predictions, penalties and the threshold of a Huber loss are negligible. */
const FAR_LABEL = 1e12;
const TOLERANCE = 0.01;

/** The kind of a loss on real labels; `undefined` if it grows in another way, as a relative error does. */
export function lossKindByGrowth(body: Body, values: Values, kindOf: KindOf): string | undefined {
  const lossAt = (label: number): number => probeLoss(body, values, kindOf, label);
  try {
    const [below, above, twice] = withMonitor({}, () => [-FAR_LABEL, FAR_LABEL, 2 * FAR_LABEL].map(lossAt));
    // An error is positive on both sides, unlike the term `-y * z` of a Poisson loss.
    if (!(below > 0 && above > 0)) return undefined;
    const growsBy = (factor: number): boolean => Math.abs(twice / above - factor) < TOLERANCE;
    if (growsBy(2)) return 'loss that grows like the absolute error';
    if (!growsBy(4)) return undefined;
    // Built-in problems halve the squared error, so `mean(r ^ 2)` is twice their loss for the same fit.
    const isWhole = Math.abs(above / FAR_LABEL ** 2 - 1) < TOLERANCE;
    return isWhole ? 'squared error without the factor 1/2' : 'loss that grows like the squared error';
  } catch {
    // The loss need not be defined for made-up samples.
    return undefined;
  }
}

/**
 * The noise variance under which a squared error is a negative log-likelihood, if the loss does not state one: 1 for
 * `r ^ 2 / 2`, and 1/2 for `r ^ 2`. Any other factor is a stated variance, and one that depends on the weights is learned.
 */
export function impliedNoiseVariance(body: Body, values: Values, kindOf: KindOf): number | undefined {
  try {
    const varianceAt = (shift: number): number =>
      FAR_LABEL ** 2 / (2 * probeLoss(body, values, kindOf, FAR_LABEL, shift));
    const found = withMonitor({}, () => [0, 1].map(varianceAt));
    return [1, 0.5].find((variance) => found.every((one) => Math.abs(one - variance) < TOLERANCE));
  } catch {
    // The loss need not be defined for made-up weights.
    return undefined;
  }
}

/** The loss of a made-up sample, after `shift` is added to each initial weight. */
function probeLoss(body: Body, values: Values, kindOf: KindOf, label: number, shift = 0): number {
  const loss = createLoss(body, values, kindOf, { nWorkers: 1 }, { seed: 0 }, { feature: 1, label });
  const stream = createStream(0, 0, 'check');
  const { x, layers } = loss.start(stream);
  const weights = x.map((weight) => weight + shift);
  return loss.evaluate(layers, weights, new Float64Array(x.length), stream, 0);
}
