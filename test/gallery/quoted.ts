/** The experiments that the table of the gallery quotes. */

/** Claims are chosen on seeds below this one, and the gallery quotes the seeds from this one on. */
export const FIRST_TEST_SEED = 100;

export interface Quoted {
  /** Relative to `examples`, without the extension. */
  readonly file: string;
  readonly experiment: string;
  /** The metrics and columns that are stored. */
  readonly metrics: readonly string[];
}

export const QUOTED = {
  multitree: { file: 'papers/multitree', experiment: 'gradients', metrics: ['overRing', 'overRing2d'] },
  momentum: { file: 'papers/momentum', experiment: 'delays', metrics: ['score'] },
  speedup: { file: 'async-momentum-pca', experiment: 'speedup', metrics: ['arrival'] },
  robustCost: { file: 'papers/robust-cost', experiment: 'cost', metrics: ['aggregationFlops', 'testAccuracy'] },
  robust: { file: 'papers/robust', experiment: 'attacks', metrics: ['score'] },
  features: { file: 'optimized-random-features', experiment: 'classification', metrics: ['error'] },
  manifold: { file: 'papers/manifold', experiment: 'formulas', metrics: ['testAccuracy'] },
  manifoldAdam: { file: 'papers/manifold', experiment: 'batches', metrics: ['testAccuracy'] },
  svgd: { file: 'equivariant-svgd', experiment: 'starts', metrics: ['modeError'] },
  energy: { file: 'papers/energy', experiment: 'turns', metrics: ['turnedSeparation'] },
  feedback: { file: 'papers/feedback', experiment: 'alignment', metrics: ['testAccuracy', 'alignment'] },
  noise: { file: 'papers/noise', experiment: 'escape', metrics: ['gain'] },
  student: { file: 'relu-teacher-student', experiment: 'width', metrics: ['error', 'found'] },
  gan: { file: 'papers/gan', experiment: 'ring', metrics: ['distance'] },
  nesterov: { file: 'continuized-nesterov', experiment: 'acceleration', metrics: ['loss'] },
  gossip: { file: 'gossip-on-topologies', experiment: 'courses', metrics: ['relativeError'] },
} as const satisfies Record<string, Quoted>;

export type QuotedName = keyof typeof QUOTED;

export const QUOTED_NAMES = Object.keys(QUOTED) as readonly QuotedName[];

/** Whether it takes minutes and needs downloaded data, so that tests cannot run it again. */
export const isLong = ({ file }: Quoted): boolean => file.startsWith('papers/');
