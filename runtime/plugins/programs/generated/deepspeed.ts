/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * Fitted to 14 published runs:
 * - XTuner
 * - LLaMA-Factory on RTX 4090
 */
import type { ProgramFit } from '../../../workloads/index.ts';

export const DEEPSPEED_FIT: ProgramFit = {
  constants: {
    'ampere.products': 0.662,
    'ampere.attention': 0.63,
    'geforce.products': 0.849,
    'geforce.attention': 0.699,
    'hopper.products': 0.6,
    'hopper.attention': 0.33,
  },
  comparisons: [
    {
      architectures: ['ampere'],
      hasExperts: false,
      nSteps: 7,
      nSources: 1,
      error: 0.157,
      within: 0.447,
    },
    {
      architectures: ['geforce'],
      hasExperts: false,
      nSteps: 3,
      nSources: 1,
      error: 0.059,
      within: 0.128,
    },
  ],
};
