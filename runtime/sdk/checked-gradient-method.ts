/** The gradient methods that plugins import. They warn of an `update` that returns the weights instead of changing them. */
import type { Transform } from '../api/method.ts';
import * as plain from '../training/methods/gradient-method.ts';
import { checkedInPlace } from './validation/check-in-place.ts';

/** Converts an update rule to a method with one iterate and one gradient per step. `update` changes `x` in place. */
export const gradientMethod: typeof plain.gradientMethod = (transform, late) =>
  plain.gradientMethod(checked(transform), late);

/** For methods with their own source of gradients (`Setting.collect`). */
export const startGradientMethod: typeof plain.startGradientMethod = (transform, setting, late) =>
  plain.startGradientMethod(checked(transform), setting, late);

const checked = (transform: Transform): Transform => ({
  init: transform.init.bind(transform),
  update: checkedInPlace('update', "a plugin's optimizer", transform.update.bind(transform)),
  updateBlock: transform.updateBlock?.bind(transform),
});
