/**
 * Scaling laws: the tokens that a language model needs to reach a loss. Token factors between two batch sizes or
 * optimizers carry over from one laboratory to another. The loss itself does not, so its scaling law is fitted to the
 * user's runs.
 */

import { completeKind, type Definition, type NoParams } from './definition.ts';
import type { Descriptor, Params, ValuesOf } from './descriptor.ts';
import type { LanguageModel } from './language-model.ts';

/** A value with the lower and upper end of its uncertainty range. */
export interface Ranged {
  readonly low: number;
  readonly likely: number;
  readonly high: number;
}

export interface Estimate extends Ranged {
  /** Present beyond the range in which the scaling law was checked, and names this range: `2.4 billion parameters`. */
  readonly checkedUpTo?: string;
}

/** The answer of a scaling law to a question that it does not cover. */
export interface NoLaw {
  /** What it does not cover: `a period of 100 steps`. */
  readonly noLaw: string;
}

/** A training run whose token count is asked for, and the synchronous AdamW run whose loss it should match. */
export interface ScaledTraining {
  readonly weights: number;
  readonly hasExperts: boolean;
  /** Number of model replicas that train independently between two averages. */
  readonly sites: number;
  /** Batch size in tokens; 0 for the optimal batch size. */
  readonly batch: number;
  /** Total tokens of the AdamW run, and its batch size in tokens. */
  readonly fromTokens: number;
  readonly fromBatch: number;
}

/** What an optimizer adds to a step, compared with AdamW. Amounts are per parameter. */
export interface OptimizerCosts {
  /** Number of state values stored in the data type of Adam's moments. */
  readonly means: number;
  /** Bytes of additional state. */
  readonly stateBytes: number;
  /** FLOPs of the matrix multiplications of an update. */
  readonly operations: number;
  /** Bytes that ranks all-gather in each step, because the update needs whole matrices. */
  readonly gatheredBytes: number;
  /** Steps between two all-reduces among sites. */
  readonly period: number;
  /** Bytes in these all-reduces; the size of a gradient value if absent. */
  readonly sentBytes?: number;
  /** Steps that are computed during such an all-reduce. */
  readonly delay: number;
}

/** A training run that has completed its learning-rate schedule. */
export interface FinishedTraining {
  readonly weights: number;
  readonly tokens: number;
  readonly loss: number;
}

export interface ScalingDescriptor<P extends Params = Params> extends Descriptor<P> {
  readonly category: 'scaling';
  /**
   * A scaling law for an `optimizer` has `factor` and `costs`, one for the `batch` has `factor`, and one for the `loss`
   * has the last two functions.
   */
  readonly subject: 'optimizer' | 'batch' | 'loss';
  /** `true` for the scaling law that is used for its subject if a file names none. */
  readonly isDefault?: true;
  /** Tokens needed for the same loss, divided by `fromTokens`. */
  factor?(values: ValuesOf<P>, training: ScaledTraining): Estimate | NoLaw;
  costs?(values: ValuesOf<P>, model: LanguageModel): OptimizerCosts;
  /** The final loss of a run like the given ones. */
  loss?(values: ValuesOf<P>, runs: readonly FinishedTraining[], weights: number, tokens: number): Estimate | NoLaw;
  /** The tokens needed to finish with this loss. `high` can be infinite. */
  tokens?(values: ValuesOf<P>, runs: readonly FinishedTraining[], weights: number, loss: number): Estimate | NoLaw;
}

export const ADAM_COSTS: OptimizerCosts = {
  means: 2,
  stateBytes: 0,
  operations: 0,
  gatheredBytes: 0,
  period: 1,
  delay: 0,
};

export const exactly = (value: number): Ranged => ({ low: value, likely: value, high: value });

export const productOf = (a: Ranged, b: Ranged): Ranged => ({
  low: a.low * b.low,
  likely: a.likely * b.likely,
  high: a.high * b.high,
});

export function defineScaling<const P extends Params = NoParams>(
  descriptor: Definition<ScalingDescriptor<P>>,
): ScalingDescriptor {
  return completeKind('scaling', descriptor);
}
