/** The rows of the table of the gallery. After a change, run `npm run docs`. */
import { mean } from 'simple-statistics';
import type { Cell } from '../../runtime/api/report.ts';
import { intervalOfMean } from '../../runtime/base/expr/intervals.ts';
import type { QUOTED, QuotedName } from './quoted.ts';

/** The values of a metric in the stored runs that have these axis values, in the order of their seeds. */
export type ValuesAt = <Name extends QuotedName>(
  name: Name,
  metric: (typeof QUOTED)[Name]['metrics'][number],
  point?: Readonly<Record<string, Cell>>,
) => readonly number[];

export interface Paper {
  readonly method: string;
  /** The file of `examples` that introduces the method. */
  readonly example: string;
  readonly venue: string;
  readonly claim: string;
  result(at: ValuesAt): string;
  readonly size: string;
  /** The claims that our experiments confirm, contradict, and leave out. */
  readonly verdict: { readonly holds: string; readonly fails?: string; readonly untested: string };
}

/** For results that do not depend on the seed. */
const exact = (values: readonly number[], decimals: number): string => mean([...values]).toFixed(decimals);

/** The mean with its 95 % confidence interval, which is only printed as 0 if all values are equal. */
function estimate(values: readonly number[], decimals: number): string {
  const interval = intervalOfMean(values);
  return `${exact(values, decimals)} ± ${(interval && Math.max(interval, 10 ** -decimals)).toFixed(decimals)}`;
}

/** The ratio of two independent means, with their relative confidence intervals added in quadrature. */
function ratio(above: readonly number[], below: readonly number[]): string {
  const value = mean([...above]) / mean([...below]);
  const relative = Math.hypot(...[above, below].map((values) => intervalOfMean(values) / mean([...values])));
  return `${value.toFixed(0)} ± ${(value * relative).toFixed(0)}`;
}

const points = (values: readonly number[]): string =>
  estimate(
    values.map((value) => 100 * value),
    1,
  );
const percent = (values: readonly number[]): string => `${points(values)} %`;
const logOf = (values: readonly number[]): readonly number[] => values.map(Math.log10);
const countOf = (flags: readonly number[]): string => `${flags.filter(Boolean).length} of ${flags.length}`;
const link = (text: string, file: string): string => `[${text}](../../examples/${file}.syncline)`;

export const PAPERS: readonly Paper[] = [
  {
    method: 'MultiTree all-reduce',
    example: 'multitree',
    venue: 'ISCA 2021',
    claim:
      'All-reduce is 2.2 times as fast as with a ring, and 1.51 times as fast as with a 2D ring; with message-based flow control, 2.3 and 1.56 times.',
    result(at) {
      const speedups = (alg: string): string =>
        `${exact(at('multitree', 'overRing', { alg }), 2)} and ${exact(at('multitree', 'overRing2d', { alg }), 2)}`;
      return `${speedups('trees')} times as fast; with message-based flow control, ${speedups('treesInMessages')}. The simulation is deterministic, so there is no interval.`;
    },
    size: `${link("The authors' setting", 'papers/multitree')}: 64 ranks on a torus, flit by flit. Five of the seven gradients are reduced to 5 to 7 MB. The first example has an interface per link, and larger speedups.`,
    verdict: {
      holds: 'the speedups with packet-based flow control',
      fails: 'the speedups with messages; ours are [15 and 18 % higher](multitree.md#the-multitree-paper)',
      untested: 'five gradients at their full size',
    },
  },
  {
    method: 'Asynchronous momentum SGD',
    example: 'async-momentum-pca',
    venue: 'NeurIPS 2018',
    claim:
      'Up to a delay that shrinks as momentum grows, n workers are n times as fast. The longer the delay, the smaller the best momentum.',
    result(at) {
      const loss = (late: number, mu: number): string => estimate(at('momentum', 'score', { late, mu }), 2);
      const speedup = (mu: number, n: number): string =>
        ratio(at('speedup', 'arrival', { mu, n: 1 }), at('speedup', 'arrival', { mu, n }));
      return `PCA: ${speedup(0.7, 100)} times as fast with 100 workers at a momentum of 0.7, and ${speedup(0.9, 25)} times with 25 at 0.9; twice as many are unstable. CNN loss with a momentum of 0.95 and of 0.5: ${loss(0, 0.95)} and ${loss(0, 0.5)} without delay; ${loss(16, 0.95)} and ${loss(16, 0.5)} with a delay of 16.`;
    },
    size: `PCA in 4 dimensions; 8 seeds. ${link('A CNN of 28,000 weights', 'papers/momentum')} on 8,000 MNIST images; 5 seeds. Paper: a WideResNet on CIFAR-100.`,
    verdict: {
      holds:
        'linear speedup on PCA up to the stability limit, if messages take no time; more momentum tolerates less delay',
      untested: 'the speedup of deep networks',
    },
  },
  {
    method: 'Block-coordinate geometric median descent',
    example: 'bgmd',
    venue: 'AISTATS 2022',
    claim:
      'Training survives 40 % corrupted workers, where SGD diverges: 88.3 % accuracy on Fashion-MNIST under noise, and 85.7 % under bit flips. Blocks are at least as accurate as the full geometric median (83.9 and 85.6 %), and much cheaper.',
    result(at) {
      const accuracy = (rule: string, kind = 'additive'): string => percent(at('robust', 'score', { kind, rule }));
      const flops = (rule: string): readonly number[] => at('robustCost', 'aggregationFlops', { rule });
      const saving = flops('fullMedian').map((value, seed) => value / flops('blockMedian')[seed]);
      return `Test accuracy with \`memory: own\`: ${accuracy('perWorker20')} under noise, ${accuracy('perWorker', 'bitFlip(5)')} under bit flips. SGD stays at chance level. The median of all coordinates: ${accuracy('full')} and ${accuracy('full', 'bitFlip(5)')}, with ${estimate(saving, 1)} times ${link('the operations', 'papers/robust-cost')} under bit flips (200 steps, 3 seeds).`;
    },
    size: `${link('A CNN of 54,000 weights', 'papers/robust')} on 8,000 images, 300 steps; 5 seeds. Bit flips send -5 g, as in the authors' stored settings. Paper: 1.12 million weights, 60,000 images, -100 g.`,
    verdict: {
      holds:
        "robustness with a memory per worker, as in the authors' program, on the small model also to wrong labels; cheaper steps",
      fails:
        'the lead over the full median under noise (our blocks are less accurate); robustness of the printed rule to noise and, on the small model, to wrong labels; any saving under noise on the small model',
      untested: 'bit flips of -100 g and wrong labels on the CNN; times on a GPU',
    },
  },
  {
    method: 'Optimized random features',
    example: 'optimized-random-features',
    venue: 'arXiv 2106.09028',
    claim: 'Features that are sampled for the data reach a low classification error with far fewer features.',
    result(at) {
      const error = (law: string, m: number): string => percent(at('features', 'error', { law, m }));
      return `Error with 32 optimized features: ${error('optimized', 32)}. With 32 plain features: ${error('plain', 32)}; with 256: ${error('plain', 256)}.`;
    },
    size: 'A square wave on 64 grid points; 16 seeds.',
    verdict: {
      holds: 'fewer features, on a task chosen to show the effect; exponential decay of the error',
      fails: 'any advantage on a step function with few features',
      untested: 'the quantum speedup',
    },
  },
  {
    method: 'Non-gradient manifold networks',
    example: 'manifold-network',
    venue: 'TPAMI 2023',
    claim: 'Closed-form updates train a network in a few iterations, without gradients.',
    result(at) {
      const accuracy = (task: string, rule: string): string => percent(at('manifold', 'testAccuracy', { task, rule }));
      return `Test accuracy after three iterations: ${accuracy('twoLayers', 'formulas')}, against ${accuracy('twoLayers', 'gradients')} after three full-batch Adam steps. Three epochs of mini-batch Adam: ${percent(at('manifoldAdam', 'testAccuracy'))}.`;
    },
    size: `${link('Two hidden layers', 'papers/manifold')} on 8,000 MNIST images of 14 x 14 pixels; 5 seeds.`,
    verdict: {
      holds: 'learning in a few iterations',
      fails: 'an advantage in accuracy over ridge regression or mini-batch Adam',
      untested: 'training times',
    },
  },
  {
    method: 'Equivariant Stein variational gradient descent',
    example: 'equivariant-svgd',
    venue: 'NeurIPS 2021',
    claim:
      'With the symmetry built in, samples depend less on the initialization, and energy models generalize better.',
    result(at) {
      const error = (sampler: string): readonly number[] => at('svgd', 'modeError', { sampler });
      const separation = (invariant: boolean): string => estimate(at('energy', 'turnedSeparation', { invariant }), 3);
      return `Error of the mode weights: ${exact(error('equivariant'), 0)} by construction, against ${estimate(error('plain'), 2)}. Separation of rotated images, where 0.5 is chance: ${separation(true)} against ${separation(false)}.`;
    },
    size: `25 particles on four Gaussians, as in the paper; 12 seeds. ${link('An energy model', 'papers/energy')} of 14 x 14 pixels; 5 seeds.`,
    verdict: {
      holds: 'less dependence on the initialization; better generalization to rotated images',
      fails: 'equal quality with fewer particles',
      untested: 'classifiers, molecules and generated images',
    },
  },
  {
    method: 'Feedback alignment',
    example: 'feedback-alignment',
    venue: 'NeurIPS 2021',
    claim: 'Networks learn with random feedback weights, but align with them only under weight decay.',
    result(at) {
      const alignment = (rule: string): string => estimate(at('feedback', 'alignment', { rule }), 2);
      const accuracy = (rule: string): string => percent(at('feedback', 'testAccuracy', { rule }));
      return `Test accuracy: ${accuracy('randomFeedback')}, against ${accuracy('backpropagation')} with backpropagation. Alignment: ${alignment('withDecay')} with decay, ${alignment('randomFeedback')} without.`;
    },
    size: `${link('1,000 hidden neurons', 'papers/feedback')} on 8,000 MNIST images of 14 x 14 pixels; 5 seeds. Paper: 28 x 28 pixels.`,
    verdict: {
      holds: 'the error bound; alignment only with weight decay',
      untested: 'the bound at several thousand neurons',
    },
  },
  {
    method: 'Label-noise SGD',
    example: 'label-noise',
    venue: 'NeurIPS 2021',
    claim: 'Label noise drives SGD to flat minima, so that it escapes a minimum that generalizes badly.',
    result(at) {
      const gain = (share: number): string => points(at('noise', 'gain', { share, n: 800 }));
      return `From a bad minimum, the test accuracy rises by ${gain(0.2)} percentage points with label noise, and by ${gain(0)} without.`;
    },
    size: `${link('A ResNet of 78,000 weights', 'papers/noise')} on 1,000 Fashion-MNIST images; 5 seeds. Paper: ResNet-18 on CIFAR-10.`,
    verdict: {
      holds: 'the drift to flat minima, at the predicted rate; the escape, but the gain is small',
      untested: "the escape at the paper's size",
    },
  },
  {
    method: 'Two-layer ReLU teacher and student',
    example: 'relu-teacher-student',
    venue: 'ICML 2021',
    claim: "A student with more neurons than its teacher recovers the teacher's neurons.",
    result(at) {
      const found = (students: number): string => countOf(at('student', 'found', { students }));
      const error = (students: number): string => estimate(logOf(at('student', 'error', { students })), 1);
      return `With 16 neurons, ${found(16)} runs recover the teacher (log10 of the error: ${error(16)}). With 3 neurons, ${found(3)} do (${error(3)}).`;
    },
    size: 'A teacher with 3 neurons in 4 dimensions; 10 seeds. The claim is a theorem.',
    verdict: {
      holds: 'recovery by wide students, in most runs',
      untested: "the theorem's constants",
    },
  },
  {
    method: 'DADAM^3, min-max over a network',
    example: 'dadam3',
    venue: 'Signal Processing 2021',
    claim: 'It trains GANs better than decentralized optimistic stochastic gradients (DOSG).',
    result(at) {
      const distance = (rule: string): readonly number[] => at('gan', 'distance', { rule });
      const lead = distance('largeRival').map((value, seed) => value - distance('paper')[seed]);
      return `Energy distance to the real images: ${estimate(distance('paper'), 2)}, lower than with DOSG by ${estimate(lead, 2)}. Adam: ${estimate(distance('adaptive'), 2)}; SGD: ${estimate(distance('large'), 2)}.`;
    },
    size: `${link('A GAN on two digits', 'papers/gan')} of 7 x 7 pixels, 4 workers, equally tuned learning rates; 15 seeds.`,
    verdict: {
      holds: 'convergence if all workers have the same game; a lead over DOSG on the image GAN',
      fails: `a lead over tuned Adam or SGD, or over DOSG on the small GAN and on ${link('a game with a rare large gradient', 'papers/game')}`,
      untested: "the authors' own update rule; ours is a reconstruction",
    },
  },
  {
    method: 'Continuized Nesterov and gossip',
    example: 'continuized-nesterov',
    venue: 'NeurIPS 2021',
    claim: "Steps at random times reach the rate of Nesterov's method, and accelerate asynchronous gossip.",
    result(at) {
      const loss = (rule: string): readonly number[] => logOf(at('nesterov', 'loss', { rule }));
      const error = (method: string): string => estimate(logOf(at('gossip', 'relativeError', { method })), 1);
      return `log10 of the loss after 300 gradients: ${estimate(loss('continuizedNesterov'), 1)}; Nesterov ${exact(loss('nesterov(lr: 1, momentum: 0.8679)'), 1)}, gradient descent ${exact(loss('sgd(lr: 1)'), 1)}. log10 of the gossip error: ${error('continuizedGossip')} against ${error('randomizedGossip')}.`;
    },
    size: `A quadratic in 20 dimensions; 15 seeds. ${link('A ring of 32 workers', 'gossip-on-topologies')}; 8 seeds. The claims are theorems.`,
    verdict: {
      holds: 'the rates, the bounds with noise, and faster gossip',
      untested: 'large networks',
    },
  },
];
