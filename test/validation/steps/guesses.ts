/** The constants of each program that are fitted, with first guesses that no fit of today's rows has given. */
import type { Guess } from './least-squares.ts';

export interface FittedProgram {
  /** The file that is written, and the name of its constant. */
  readonly file: string;
  readonly constant: string;
  /** Fitted to dense models. */
  readonly dense: Readonly<Record<string, Guess>>;
  /** Fitted afterwards, to mixtures of experts. */
  readonly experts?: Readonly<Record<string, Guess>>;
  /** What `reserveShare` is fitted to. */
  readonly reserve?: 'reserved memory' | 'crashes';
  /** Constants that the program keeps whatever the fit gives. Its errors still come from fits without each source. */
  readonly kept?: Readonly<Record<string, number>>;
}

const share = (value: number, spread = 0.3): Guess => [value, spread, 0.9];
/** GeForce GPUs run above the clock of their data sheet, and their peak is low for their power and memory bandwidth. */
const GEFORCE = { 'geforce.products': [0.9, 0.15, 1], 'geforce.attention': share(0.7, 0.15) } as const;
const fitted = (name: string) => ({
  file: `runtime/plugins/programs/generated/${name}.ts`,
  constant: `${name.toUpperCase()}_FIT`,
});

export const PROGRAMS: Readonly<Record<string, FittedProgram>> = {
  megatron: {
    file: 'runtime/workloads/pretraining/generated/usual-fit.ts',
    constant: 'USUAL_FIT',
    dense: {
      // No row has these, so that they stay as they are: the products of 2021, and the attention of today.
      'ampere.products': share(0.78),
      'ampere.attention': share(0.5, 0.15),
      ...GEFORCE,
      'hopper.products': share(0.6),
      'hopper.attention': share(0.5, 0.15),
      'blackwell.products': share(0.6),
      'blackwell.attention': share(0.5, 0.15),
      fp8: [1.65, 0.1, 2],
      moved: [0.6, 0.2],
      tensorHidden: share(0.6, 0.2),
    },
    experts: { narrowExpert: [300, 0.7], expertLaunch: [5e-4, 0.7], expertHidden: share(0.3, 0.7) },
  },
  torchtitan: {
    ...fitted('torchtitan'),
    dense: {
      'ampere.products': share(0.78, 0.15),
      'ampere.attention': share(0.55, 0.15),
      ...GEFORCE,
      'hopper.products': share(0.6),
      'hopper.attention': share(0.35, 0.15),
      fp8: [1.5, 0.1, 2],
      moved: [0.6, 0.3],
      tensorHidden: share(0.5),
    },
    reserve: 'reserved memory',
  },
  deepspeed: {
    ...fitted('deepspeed'),
    // Attention as the paper of FlashAttention 2 measures it (arXiv 2307.08691). No row has an H100.
    dense: {
      'ampere.products': share(0.78, 0.15),
      'ampere.attention': [0.55, 0.15, 0.63],
      ...GEFORCE,
      'hopper.products': share(0.6),
      'hopper.attention': share(0.33, 0.15),
    },
  },
  nanotron: {
    ...fitted('nanotron'),
    dense: {
      'hopper.products': share(0.6),
      'hopper.attention': share(0.35, 0.2),
      moved: [1, 0.3],
      logitTraffic: [30, 0.3],
      launch: [3.8e-3, 0.3],
    },
    reserve: 'crashes',
  },
  foundry: {
    ...fitted('foundry'),
    dense: {
      'ampere.products': share(0.7),
      'ampere.attention': share(0.3),
      'hopper.products': share(0.6),
      'hopper.attention': share(0.3),
      moved: [1, 0.3],
      logitTraffic: [20, 0.3],
      launch: [3e-3, 0.3],
    },
  },
  megatron2021: {
    ...fitted('megatron2021'),
    dense: { 'ampere.products': share(0.7), moved: [1, 0.3], launch: [3e-3, 0.5] },
    kept: {
      'ampere.products': 0.78,
      'ampere.attention': 0.29,
      'hopper.products': 0.53,
      'hopper.attention': 0.29,
      'blackwell.products': 0.53,
      'blackwell.attention': 0.29,
      launch: 3.8e-3,
    },
  },
};
