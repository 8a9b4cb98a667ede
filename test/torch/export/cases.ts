/** The methods that run both in the simulation and on real processes. */

export interface Case {
  readonly method: string;
  /** Arguments of `workers` besides their number. */
  readonly workers?: string;
  readonly topology?: string;
}

const of = (...methods: string[]): Case[] => methods.map((method) => ({ method }));
const across = (method: string, ...settings: string[]): Case[] => settings.map((workers) => ({ method, workers }));
const withFeedback = (compressor: string): string => `compressor: ${compressor}, errorFeedback: true`;

/** Each of them is a body of `examples/`, or of the manual. */
export const EXAMPLES: readonly Case[] = [
  ...of(
    'delayedMomentum(lr: 0.05, delay: 3)',
    'blockMedian(lr: 0.05, aggregator: trimmed)',
    'blockMedianOwn(lr: 0.05, aggregator: trimmed)',
    'optimisticAdam(lr: 0.01)',
    'randomTimes(smoothness: 8, strongConvexity: 1)',
    'steinParticles(lr: 0.05, bandwidth: 1)',
    'localSteps(lr: 0.05, period: 5)',
    'outerSteps(adam(lr: 0.01), momentum(lr: 0.7, nesterov: true), period: 5)',
    'correctedSteps(lr: 0.05, period: 5)',
    'compressedChanges(sgd(lr: 0.05), topK(25%))',
    'neighbourSteps(lr: 0.05)',
    'orthogonalSteps(lr: 0.02)',
    'heavyBall',
    'lookAhead',
    'averaged',
    'moments',
    'ownSigns',
    'ownClipped(lr: 0.5)',
    'scaffnew(lr: 0.05, p: 30%)',
    'marina(lr: 0.05, p: 20%, compress: randomK(20%, scale: unbiased))',
    'fedDyn(lr: 0.05, alpha: 0.5, localSteps: 3)',
    'elastic(lr: 0.05, pull: 10%, period: 2)',
    'exactDiffusion(lr: 0.05)',
    'plain',
    'cautious(lr: 0.01, rate: inverseRoot)',
    'local(lr: 0.05, period: 5)',
    'decentralized(lr: 0.05)',
    'tracking(lr: 0.05)',
    'checked(lr: 0.05)',
    'ringmaster(0.1, limit: 8)',
    'compensated(0.1, lambda: 0.04)',
    'buffered(4)',
    'feedback(adam(lr: 0.01))',
    'shortened(lr: 0.05)',
    'lowRank(lr: 0.05)',
    'printed(lr: 0.05)',
    'pipelined(lr: 0.05)',
  ),
  ...across('sgd(lr: 0.05)', 'compressor: ternary, aggregator: trimmed', 'aggregator: bucketed'),
];

export const OTHER_BODIES: readonly Case[] = [
  ...of(
    'functions(lr: 0.02)',
    'inGroups(lr: 0.05)',
    'sampled(lr: 0.05)',
    'late(lr: 0.05)',
    'sparse(lr: 0.05, delay: 0)',
    'sparse(lr: 0.05, delay: 1)',
    'passed(lr: 0.05)',
    'polyak',
    'solved(lr: 0.02)',
    'whitened(lr: 0.02)',
    'noisy(lr: 0.05)',
    'privately(lr: 0.05)',
    'byLayer(0.05, topK(25%))',
    'sometimes(0.05, signs)',
    'arithmetic(lr: 0.05)',
    'lambda(lr: 0.05)',
    'nearLimits(lr: 0.02)',
    'outerSteps(aware(0.1), aware(1), period: 5)',
    'feedback(sgd(lr: 0.05), sameMask)',
    'feedback(sgd(lr: 0.05), powerSgd(2))',
  ),
  { method: 'searched(lr: 0.8)', topology: 'chain' },
  { method: 'decentralized(lr: 0.05)', topology: 'oneWay(false)' },
  { method: 'pushSum(lr: 0.05)', topology: 'oneWay(true)', workers: 'compressor: halfPrecision' },
  ...across('sampled(lr: 0.05)', withFeedback('topK(25%)'), 'aggregator: centeredClipping(radius: 0.3)'),
  ...across(
    'unequal(lr: 0.05)',
    ...['median', 'geometricMedian', 'majority', 'trimmedMean(1)', 'centeredClipping(0.1, center: median)'].map(
      (one) => `aggregator: ${one}`,
    ),
  ),
  ...across('tracking(lr: 0.05)', withFeedback('signs'), 'aggregator: median'),
];

export const BUILT_IN: readonly Case[] = [
  ...of(
    'asyncMomentum(lr: 0.05, delay: 3)',
    'bgmd(lr: 0.05)',
    'dadam3(lr: 0.01)',
    'continuizedNesterov(smoothness: 8, strongConvexity: 1)',
    'localSgd(lr: 0.05, period: 5)',
    'localSgd(lr: 0.05, period: 5, proximal: 0.5, schedule: inverseTime(5, 0.5))',
    'localSgd(lr: momentum(lr: 0.05), period: 5)',
    'localSgd(lr: adamw(lr: 0.01), period: 5, proximal: 0.5)',
    'diloco(adamw(lr: 0.01, schedule: cosine(8, end: 0.1, warmup: 3)), momentum(lr: 0.7, nesterov: true), period: 5)',
    'diloco(muon(lr: 0.02), sgd(lr: 1), period: 5)',
    'scaffold(lr: 0.05, period: 5)',
    'ef21(sgd(lr: 0.05), topK(25%))',
    'gossipSgd(lr: 0.05)',
    'gossipSgd(lr: adam(lr: 0.01))',
    'sgd(lr: 0.05, weightDecay: 0.1, schedule: polynomial(8, warmup: 2, firstStep: zero, power: 2))',
    'momentum(lr: 0.05, dampening: 0.5, weightDecay: 0.1, schedule: stepDecay(4, 0.5))',
    'momentum(lr: 0.05, nesterov: true, lrPlace: inside, schedule: piecewise(at: [3, 8], values: [1, 0.5, 0.1]))',
    'adam(lr: 0.01, schedule: oneCycle(8, rise: 0.4))',
    'adam(lr: 0.01, weightDecay: 0.1, amsgrad: true, epsilonRoot: 1e-6, frozenFrom: 6)',
    'adamw(lr: 0.01, decayScale: schedule, schedule: warmup(3, next: inverseTime(4)))',
    'lion(lr: 0.01, weightDecay: 0.1)',
    'signSgd(lr: 0.01)',
    'deMo(lr: 0.01, share: 25%, chunk: 8)',
    ...[
      'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 5)',
      'scaffold(lr: 0.05, period: 5)',
      'bgmd(lr: 0.05)',
      'ef21(sgd(lr: 0.05), topK(25%))',
    ].map((one) => `clipped(${one}, maxNorm: 0.1)`),
    'nesterov(lr: 0.05, momentumLaw: growing)',
    'lars(lr: 0.1, trust: 0.1, weightDecay: 0.1)',
    'lamb(lr: 0.01)',
    'muon(lr: 0.02, weightDecay: 0.1, nesterov: false, scale: adam, schedule: inverseTime(4))',
    'scheduleFree(lr: 0.01)',
    'shampoo(lr: 0.01, epsilon: 0.01, every: 3)',
    'soap(lr: 0.01, epsilon: 0.001, every: 2, largest: 4)',
    'rmsProp(lr: 0.01, momentum: 0.5, centered: true)',
    'adagrad(lr: 0.05)',
    'nadam(lr: 0.01)',
    'adafactor(lr: 0.05)',
    'ogda(lr: 0.05)',
    'clipped(adam(lr: 0.01), maxNorm: 0.1)',
    'sparseLoCo(momentum(lr: 0.05), period: 3, share: 25%, chunk: 8)',
    'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 4, fragments: 2)',
    'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 4, fragments: 2, delay: 2)',
  ),
  ...across(
    'sgd(lr: 0.05)',
    withFeedback('topK(25%)'),
    `${withFeedback('topK(25%, chunk: 5, bits: 2)')}, feedbackDecay: 0.9`,
    `${withFeedback('topK(25%)')}, feedback: changes`,
    withFeedback('signs'),
    withFeedback('powerSgd(2)'),
    withFeedback('piecewise(at: [3], values: [uncompressed, powerSgd(1)])'),
    withFeedback('randomK(25%)'),
    'compressor: qsgd',
    'compressor: halfPrecision(fp16)',
    'compressor: sameMask',
    withFeedback('topK(count: 3, chunk: 8, domain: frequencies)'),
    'compressor: randomK(count: 20, scale: unbiased)',
    'compressor: signs, aggregator: majority',
    'aggregator: median',
    'aggregator: trimmedMean(1)',
    'aggregator: geometricMedian',
    'aggregator: krum(0)',
    'aggregator: multiKrum(0, selected: 2)',
    'aggregator: centeredClipping(radius: 0.1, iterations: 2, center: median)',
  ),
  ...across('diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 3)', withFeedback('topK(25%)')),
  ...across('gossipSgd(lr: 0.05)', 'compressor: halfPrecision', 'aggregator: median'),
];

export const IN_NODES: readonly Case[] = [
  ...of(
    'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 4)',
    'adam(lr: 0.01)',
    'gossipSgd(lr: 0.05)',
    'polyak',
    'searched(lr: 0.8)',
  ),
  ...across('sgd(lr: 0.05)', withFeedback('randomK(25%)')),
];

/** On model.py, through `fromTorch`. */
export const WITH_BATCH_NORM: readonly Case[] = of(
  'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 4)',
  'marina(lr: 0.05, p: 20%, compress: topK(20%))',
  'fedDyn(lr: 0.05, alpha: 0.5, localSteps: 3)',
  'ditto(0.05, pull: 0.1, period: 4)',
  'polyak',
);

/** In float32, on a model of 10,600 weights. */
export const PAYLOADS: readonly Case[] = [
  ...of(
    'adam(lr: 0.01)',
    'diloco(adam(lr: 0.01), momentum(lr: 0.7), period: 2)',
    'scaffold(lr: 0.05, period: 2)',
    'bgmd(lr: 0.05)',
    'gossipSgd(lr: 0.05)',
    'lowRank(lr: 0.05)',
    'passed(lr: 0.05)',
    'late(lr: 0.05)',
    'inGroups(lr: 0.05)',
    'sparse(lr: 0.05, delay: 0)',
    'ef21(sgd(lr: 0.05), topK(1%))',
    'marina(lr: 0.05, p: 20%, compress: topK(5%))',
    'feedback(sgd(lr: 0.05), signs)',
    'feedback(sgd(lr: 0.05), halfPrecision)',
  ),
  ...across(
    'sgd(lr: 0.05)',
    withFeedback('topK(1%)'),
    withFeedback('topK(10%, chunk: 64, bits: 2)'),
    withFeedback('signs'),
    withFeedback('powerSgd(2)'),
    withFeedback('randomK(10%)'),
    'compressor: halfPrecision',
    'compressor: qsgd',
    'aggregator: median',
  ),
  ...across('gossipSgd(lr: 0.05)', 'compressor: halfPrecision'),
];
