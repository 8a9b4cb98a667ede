/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * Fitted to 59 published runs:
 * - 70b
 * - 30b
 * - 13b
 * - 7b
 * - 3b
 * - 1b
 */
import type { ProgramFit } from '../../../workloads/index.ts';

export const FOUNDRY_FIT: ProgramFit = {
  constants: {
    'ampere.products': 0.813,
    'ampere.attention': 0.29,
    'hopper.products': 0.64,
    'hopper.attention': 0.202,
    moved: 1.51,
    logitTraffic: 21.1,
    launch: 0.0048,
  },
  comparisons: [
    {
      architectures: ['ampere'],
      hasExperts: false,
      nSteps: 34,
      nSources: 0,
      error: 0.062,
      within: 0.116,
    },
    {
      architectures: ['hopper'],
      hasExperts: false,
      nSteps: 26,
      nSources: 0,
      error: 0.062,
      within: 0.093,
    },
  ],
};
