/**
 * Written by `npm run fit`; the rows are in `test/validation/steps`.
 * Fitted to 30 published runs:
 * - dgxc-benchmarking
 * - Megatron-Bridge
 * - deepseekV3
 * - qwen3_30b_a3b
 * - qwen3_235b
 */
import type { ProgramFit } from '../program-behavior.ts';

export const USUAL_FIT: ProgramFit = {
  constants: {
    'ampere.products': 0.78,
    'ampere.attention': 0.5,
    'geforce.products': 0.9,
    'geforce.attention': 0.7,
    'hopper.products': 0.623,
    'hopper.attention': 0.477,
    'blackwell.products': 0.494,
    'blackwell.attention': 0.509,
    fp8: 1.74,
    moved: 0.613,
    tensorHidden: 0.624,
    narrowExpert: 555,
    expertLaunch: 0.000514,
    expertHidden: 0.301,
  },
  comparisons: [
    {
      architectures: ['hopper'],
      hasExperts: false,
      nSteps: 16,
      nSources: 3,
      error: 0.039,
      within: 0.094,
    },
    {
      architectures: ['blackwell'],
      hasExperts: false,
      nSteps: 9,
      nSources: 3,
      error: 0.112,
      within: 0.175,
    },
    {
      architectures: ['blackwell'],
      hasExperts: true,
      nSteps: 3,
      nSources: 1,
      error: 0.252,
      within: 0.582,
    },
    {
      architectures: ['hopper'],
      hasExperts: true,
      nSteps: 8,
      nSources: 1,
      error: 0.169,
      within: 0.302,
    },
  ],
};
