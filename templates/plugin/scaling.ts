/** The scaling law `myKind`, a plugin for Syncline. */
import { ADAM_COSTS, definePlugin, defineScaling } from 'syncline/plugin';

export const myKind = defineScaling({
  name: 'myKind',
  // TODO: `optimizer` for `parallel(optimizer: ...)`, `batch` for `batchLaw`, or `loss` for `calibrate loss ... using`.
  subject: 'optimizer',
  // TODO: a summary in one line, and a detailed description.
  summary: 'An optimizer with one mean per weight, which needs a tenth fewer tokens than AdamW.',
  doc: `The factor of tokens is 0.9, from 0.85 to 0.95. Beyond a billion weights it is extrapolated, and its range is from 0.8 to 1. It does not cover
mixtures of experts, for which a plan has only the time of a step.

**Validated** TODO: compare with pairs of training runs that reach the same loss.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: the tokens for the loss of AdamW, over its tokens.
  factor(_, { weights, hasExperts }) {
    if (hasExperts) return { noLaw: 'this optimizer with experts' };
    if (weights <= 1e9) return { low: 0.85, likely: 0.9, high: 0.95 };
    return { low: 0.8, likely: 0.9, high: 1, checkedUpTo: 'a billion weights' };
  },
  // TODO: state and work, per weight.
  costs: () => ({ ...ADAM_COSTS, means: 1 }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
