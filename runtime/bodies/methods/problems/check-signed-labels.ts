/**
 * Finds a loss that is written for the labels -1 and +1, but gets the classes 0 and 1. However it is written, the label
 * 0 then cancels the margin, so that the features of such a sample have no effect.
 */
import type { Body } from '../../../api/body.ts';
import type { Finding } from '../../../api/issue.ts';
import type { Layer } from '../../../api/problem.ts';
import { createStream } from '../../../base/random/random-stream.ts';
import { randomDirection } from '../../../training/objective/objective.ts';
import type { KindOf, Values } from '../run/machine.ts';
import { createLoss, sizeOf } from './create-loss.ts';

export function checkSignedLabels(
  body: Body,
  values: Values,
  kindOf: KindOf,
  layers: readonly Layer[],
): readonly Finding[] {
  const x = randomDirection(sizeOf(layers), 0);
  const gradient = new Float64Array(x.length);
  const lossOf = (feature: number, label: number): number =>
    createLoss(body, values, kindOf, { nWorkers: 1 }, { seed: 0 }, { feature, label }).evaluate(
      layers,
      x,
      gradient,
      createStream(0, 0, 'check'),
      0,
    );
  const ignoresFeatures = (label: number): boolean => {
    const loss = lossOf(1, label);
    // The flat part of a hinge loss cannot contain all of these.
    return [-1, 100, -100].every((feature) => lossOf(feature, label) === loss);
  };
  try {
    if (!ignoresFeatures(0) || ignoresFeatures(1)) return [];
  } catch {
    // The loss need not be defined for made-up samples and weights.
    return [];
  }
  const message = 'this loss ignores all samples of class 0: it seems to need the labels -1 and +1, but gets 0 and 1';
  const hint = 'write `2 * labels(...) - 1`, or keep the labels of a file with `labels: real`';
  return [{ code: 'problem/signed-labels', severity: 'warning', message, hint }];
}
