/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * Fitted to 74 published runs:
 * - Playbook 1B, one node
 * - Playbook 8B, one node
 * - Playbook 1B, fastest
 * - Playbook 8B, fastest
 */
import type { ProgramFit } from '../../../workloads/index.ts';

export const NANOTRON_FIT: ProgramFit = {
  constants: {
    'hopper.products': 0.488,
    'hopper.attention': 0.307,
    moved: 1.37,
    logitTraffic: 29.7,
    launch: 0.00372,
    reserveShare: 0.09,
  },
  comparisons: [
    {
      architectures: ['hopper'],
      hasExperts: false,
      nSteps: 53,
      nSources: 0,
      error: 0.118,
      within: 0.22,
    },
  ],
};
