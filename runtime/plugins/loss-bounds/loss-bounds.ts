/**
 * Lower bounds on the losses of built-in problems, with which `until` skips measurements. A wrong bound would silently
 * end a run late. Each therefore belongs to a descriptor object, so that no copy or wrapper in a plugin inherits it.
 */
import type { BoundKind } from '../../api/descriptor.ts';
import type { ProblemDescriptor } from '../../api/problem.ts';
import { activation } from '../layers/activation.ts';
import { convolution } from '../layers/convolution.ts';
import { dense } from '../layers/dense.ts';
import { dropout } from '../layers/dropout.ts';
import { normalization } from '../layers/normalization.ts';
import { pooling } from '../layers/pooling.ts';
import { residual } from '../layers/residual.ts';
import { leastSquares } from '../problems/least-squares.ts';
import { logisticRegression } from '../problems/logistic-regression.ts';
import { network } from '../problems/network.ts';
import { softmaxRegression } from '../problems/softmax-regression.ts';
import { createHardSampleBound, type NetworkValues } from './hard-samples.ts';
import { createTangentBound } from './tangent-plane.ts';

/** `true` only if `measure` would give a loss above `limit` at `x`, or no finite one. */
export type LossExceeds = (x: Float64Array, limit: number) => boolean;

const LINEAR_MODELS: readonly object[] = [leastSquares, logisticRegression, softmaxRegression];
/** The outputs of a sample have the same bits, whatever other samples are in its block. */
const PER_SAMPLE_LAYERS: readonly object[] = [
  activation,
  convolution,
  dense,
  dropout,
  normalization,
  pooling,
  residual,
];

export function lossBoundOf(kind: BoundKind<ProblemDescriptor>): LossExceeds | undefined {
  const { descriptor, values } = kind;
  if (LINEAR_MODELS.includes(descriptor)) return lazily(() => createTangentBound(kind));
  if (!Object.is(descriptor, network) || !isPerSample(values.layers)) return undefined;
  return lazily(() => createHardSampleBound(values as NetworkValues));
}

function isPerSample(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isPerSample);
  if (typeof value !== 'object') return true;
  const { descriptor, values } = value as BoundKind;
  return PER_SAMPLE_LAYERS.includes(descriptor) && Object.values(values).every(isPerSample);
}

/** Short runs measure each step for their curves, and never use a bound. */
function lazily(create: () => LossExceeds): LossExceeds {
  let bound: LossExceeds | undefined;
  return (x, limit) => {
    bound ??= create();
    return bound(x, limit);
  };
}
