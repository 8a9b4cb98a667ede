/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * The constants are fixed.
 */
import type { ProgramFit } from '../../../workloads/index.ts';

export const MEGATRON2021_FIT: ProgramFit = {
  constants: {
    'ampere.products': 0.78,
    'ampere.attention': 0.29,
    'hopper.products': 0.53,
    'hopper.attention': 0.29,
    'blackwell.products': 0.53,
    'blackwell.attention': 0.29,
    launch: 0.0038,
  },
  comparisons: [
    {
      architectures: ['ampere'],
      hasExperts: false,
      nSteps: 73,
      nSources: 3,
      error: 0.061,
      within: 0.091,
    },
  ],
};
