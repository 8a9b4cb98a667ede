/** Ways of writing one method across workers, and the settings under which they are compared. */

export const DECLARATIONS = `
problem net = network([dense(49, 4, biases: false), activation, dense(4, 10, biases: false)], data: digits, batch: 4, measured: 8, precision: double)
workload small = layers([dense(400, 400), dense(400, 200), dense(200, 100)], accelerator: throughput(1 GFLOP/s), precision: bf16)

compressor half { result = v  bits = 16 * dimension  addsUp = true }
compressor quarter { result = v * largest(v, 25%)  bits = dimension / 4 * (32 + ceil(log2(dimension))) }
compressor keep(k: count) { result = v * largest(v, k / dimension)  bits = k * (32 + ceil(log2(dimension))) }
compressor feedback(share: fraction) {
  state error = 0
  let corrected = v + error
  result = corrected * largest(corrected, share)
  error = corrected - result
  bits = 16 * dimension
}
aggregator middle { result = median(all, over: workers) }
aggregator clipping(radius: positive) {
  state center = 0
  let d = all - center
  center = center + mean(d * min(1, radius / norm(d)), over: workers)
  result = center
}

optimizer whole { x = x - 0.1 * average(gradientAt(x)) }
optimizer byLayer { let g = gradientAt(x)  for each layer { x = x - 0.1 * average(g) } }
optimizer some { x = x - 0.1 * average(gradientAt(x), weight: worker > 0 or step mod 2 == 0) }
optimizer someByLayer {
  let g = gradientAt(x)
  for each layer { x = x - 0.1 * average(g, weight: worker > 0 or step mod 2 == 0) }
}
optimizer pairs { x = x - 0.1 * average(gradientAt(x), among: 2) }
optimizer pairsByLayer { let g = gradientAt(x)  for each layer { x = x - 0.1 * average(g, among: 2) } }
optimizer gathering { x = x - 0.1 * median(gather(gradientAt(x)), over: workers) }
optimizer gatheringByLayer { let g = gradientAt(x)  for each layer { x = x - 0.1 * median(gather(g), over: workers) } }
optimizer halving { x = x - 0.1 * average(half()(gradientAt(x))) }
optimizer halvingByLayer { let g = gradientAt(x)  for each layer { x = x - 0.1 * average(half()(g)) } }

optimizer looped(inner: optimizer) {
  for k in 1 .. 2 { x = inner(x, gradientAt(x, fresh: true)) }
  x = average(x)
}
optimizer unrolled(inner: optimizer) {
  x = inner(x, gradientAt(x, fresh: true))
  x = inner(x, gradientAt(x, fresh: true))
  x = average(x)
}
optimizer periodic(inner: optimizer) {
  x = inner(x, gradientAt(x))
  if (step + 1) mod 2 == 0 { x = average(x) }
}
optimizer averagingTwice { for k in 1 .. 2 { x = x - 0.1 * average(gradientAt(x, fresh: true)) } }
optimizer averagingUnrolled {
  x = x - 0.1 * average(gradientAt(x, fresh: true))
  x = x - 0.1 * average(gradientAt(x, fresh: true))
}

optimizer gossip { x = x - 0.1 * gradientAt(x)  if step mod 2 == 1 { x = mix(x) } }
optimizer halvedGossip { x = x - 0.1 * gradientAt(x)  if step mod 2 == 1 { x = mix(half()(x)) } }

optimizer shrinking { x = x - 0.1 * centeredClipping(0.1 * 0.9 ^ step)(gather(gradientAt(x))) }
optimizer shrinkingBody { x = x - 0.1 * clipping(0.1 * 0.9 ^ step)(gather(gradientAt(x))) }
optimizer shrinkingByHand {
  state center = 0
  let d = gather(gradientAt(x)) - center
  center = center + mean(d * min(1, 0.1 * 0.9 ^ step / norm(d)), over: workers)
  x = x - 0.1 * center
}
optimizer decaying { x = momentum(0.1 * 0.9 ^ step, 0.5)(x, average(gradientAt(x))) }
optimizer decayingByHand { state m = 0  m = 0.5 * m + average(gradientAt(x))  x = x - 0.1 * 0.9 ^ step * m }
optimizer thinning { x = x - 0.1 * average(feedback(0.5 / (step + 1))(gradientAt(x))) }
compressor thinningFeedback {
  state error = 0
  let corrected = v + error
  result = corrected * largest(corrected, 0.5 / (step + 1))
  error = corrected - result
  bits = 16 * dimension
}
optimizer thinningInside { x = x - 0.1 * average(thinningFeedback()(gradientAt(x))) }
`;

/** Each key is an argument of `workers`, or one of `steps`, `using` and `overlap`. */
export type Settings = Readonly<Record<string, string>>;

export const SETTINGS: Readonly<Record<string, Settings>> = {
  bytes: { gradient: '4 MB' },
  workload: { gradient: 'small' },
  overlap: { gradient: 'small', overlap: 'bucket(100 kB)' },
  accelerator: { computeTime: '0 s', gradient: '0 B', accelerator: 'throughput(1 GFLOP/s)', overlap: 'layer' },
  compressor: { compressor: 'halfPrecision' },
  compressedLayers: { gradient: 'small', overlap: 'layer', compressor: 'halfPrecision' },
  feedback: { compressor: 'halfPrecision', errorFeedback: 'true' },
  compressedSize: { compressedSize: '100 kB' },
  robust: { aggregator: 'median' },
  attack: { corrupted: '25%', attack: 'signFlip' },
  stragglers: { stragglers: '1', jitter: '0.5' },
  bandwidth: { reachedBandwidth: '50%' },
  server: { using: 'parameterServer' },
  failures: { timeToFailure: '20 ms', restart: '10 ms' },
};

export interface Spelling {
  readonly method: string;
  readonly settings?: Settings;
}

export interface Equivalence {
  readonly spellings: readonly Spelling[];
  /** The keys of settings under which they are different methods. */
  readonly differsWith?: readonly string[];
}

const methods = (...names: readonly string[]): readonly Spelling[] => names.map((method) => ({ method }));
const asSetting = (method: string, key: string, ...values: readonly string[]): readonly Spelling[] =>
  values.map((value) => ({ method, settings: { [key]: value } }));
const inOneLoop = (inner: string): readonly Spelling[] => [
  { method: `looped(${inner})`, settings: { steps: '2' } },
  { method: `periodic(${inner})` },
];

export const EQUIVALENCES: Readonly<Record<string, Equivalence>> = {
  'a loop of local steps and its unrolled form': {
    spellings: methods('looped(momentum(0.1, 0.5))', 'unrolled(momentum(0.1, 0.5))'),
  },
  // Two averages in a row can be of different vectors, so each has its own error feedback.
  'a loop of averages and its unrolled form': {
    spellings: methods('averagingTwice', 'averagingUnrolled'),
    differsWith: ['errorFeedback'],
  },
  // Only compression in every step counts as a part of the gradient, behind which `overlap` hides messages.
  'a loop of plain local steps and a period': { spellings: inOneLoop('sgd(0.1)'), differsWith: ['overlap'] },
  'a loop of local steps with momentum and a period': {
    spellings: inOneLoop('momentum(0.1, 0.5)'),
    differsWith: ['overlap'],
  },
  'a loop of averages and one average per step': {
    spellings: [{ method: 'averagingTwice', settings: { steps: '2' } }, { method: 'whole' }],
  },
  'a mean per layer, of the whole model, and built in': { spellings: methods('byLayer', 'whole', 'sgd(0.1)') },
  'a mean of some workers per layer and of the whole model': { spellings: methods('someByLayer', 'some') },
  'a mean in groups per layer and of the whole model': { spellings: methods('pairsByLayer', 'pairs') },
  'a gather per layer and of the whole model': { spellings: methods('gatheringByLayer', 'gathering') },
  'compression per layer and of the whole model': {
    spellings: methods('halvingByLayer', 'halving'),
    // A failure during the last message costs nothing, but between two layers it delays the next compression.
    differsWith: ['timeToFailure'],
  },
  'a written compressor and topK': { spellings: asSetting('whole', 'compressor', 'quarter', 'topK(25%)') },
  'a written count and topK': {
    spellings: asSetting('whole', 'compressor', 'keep(59)', 'topK(count: 59)'),
    // A constant size is an error for a larger model.
    differsWith: ['gradient'],
  },
  'a written aggregator and median': { spellings: asSetting('whole', 'aggregator', 'middle', 'median') },
  'a written aggregator and centeredClipping, for changing senders': {
    spellings: asSetting('some', 'aggregator', 'clipping(0.1)', 'centeredClipping(0.1)'),
  },
  'the compressor of the workers and a call, in some steps': {
    spellings: [{ method: 'gossip', settings: { compressor: 'half' } }, { method: 'halvedGossip' }],
    differsWith: ['errorFeedback'],
  },
  'an aggregator whose argument changes, and its formula': {
    spellings: methods('shrinking', 'shrinkingBody', 'shrinkingByHand'),
  },
  'an optimizer whose argument changes, and its formula': { spellings: methods('decaying', 'decayingByHand') },
  'a compressor whose argument changes, and one that reads the step': {
    spellings: methods('thinning', 'thinningInside'),
  },
};
