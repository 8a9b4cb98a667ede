/** Whether a loss can be evaluated on other samples than the training samples. */
import type { Body } from '../../../api/body.ts';
import { BodyError } from '../../../base/compiler/interpreter.ts';
import { createStream } from '../../../base/random/random-stream.ts';
import type { KindOf, Values } from '../run/machine.ts';
import { createLoss } from './create-loss.ts';

/** Tries one row more than the training samples have, so a weight or a number per training sample does not fit. */
export function takesOtherRows(body: Body, values: Values, kindOf: KindOf): boolean {
  const probe = { feature: 0, label: 0, isFullSize: true };
  const loss = createLoss(body, values, kindOf, { nWorkers: 1 }, { seed: 0 }, probe);
  const stream = createStream(0, 0, 'check');
  try {
    const { x, layers } = loss.start(stream);
    const gradient = new Float64Array(x.length);
    // This draws the fixed random numbers with the shapes of a run.
    loss.evaluate(layers, x, gradient, stream, 0, 'all');
    loss.evaluate(layers, x, gradient, stream, 0, 'test');
    return true;
  } catch (error) {
    if (error instanceof BodyError) return false;
    throw error;
  }
}
