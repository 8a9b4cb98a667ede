/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * Fitted to 30 published runs:
 * - torchtitan, December 2024
 * - torchtitan, async TP
 * - torchtitan, on H200
 * - fms-fsdp
 * - torchtune
 * - Lambda guide
 */
import type { ProgramFit } from '../../../workloads/index.ts';

export const TORCHTITAN_FIT: ProgramFit = {
  constants: {
    'ampere.products': 0.785,
    'ampere.attention': 0.52,
    'geforce.products': 1,
    'geforce.attention': 0.71,
    'hopper.products': 0.607,
    'hopper.attention': 0.262,
    fp8: 1.6,
    moved: 0.699,
    tensorHidden: 0.426,
    reserveShare: 0.42,
  },
  comparisons: [
    {
      architectures: ['hopper'],
      hasExperts: false,
      nSteps: 19,
      nSources: 4,
      error: 0.067,
      within: 0.15,
    },
    {
      architectures: ['ampere'],
      hasExperts: false,
      nSteps: 6,
      nSources: 2,
      error: 0.059,
      within: 0.115,
    },
  ],
};
