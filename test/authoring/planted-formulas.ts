/** Correct methods with 25 planted mistakes, and what their authors would choose in **Add a Test**. */

export interface PlantedMethod {
  /** `<<name: right | wrong>>` marks a mistake. */
  readonly source: string;
  readonly properties?: readonly string[];
  /** The name of an offered kind, whose call is used without edits. */
  readonly reference?: string;
}

const MARK = /<<([\w-]+): (.*?) \| (.*?)>>/g;

/** The checker marks the first three, and an ordinary run warns of the last. */
const NOT_SILENT = ['adam-step-zero', 'momentum-unused', 'scaffold-order', 'qsgd-normal'];

const mistakesOf = ({ source }: PlantedMethod): string[] => [...source.matchAll(MARK)].map(([, name]) => name);

/** The correct method, or the method with one mistake. */
const variantOf = ({ source }: PlantedMethod, mistake?: string): string =>
  source.replace(MARK, (_, name, right, wrong) => (name === mistake ? wrong : right));

const PLANTED: readonly PlantedMethod[] = [
  {
    reference: 'adam',
    source: `optimizer m(lr: positive, beta1: fraction = 0.9, beta2: fraction = 0.999) {
  state u = 0
  state v = 0
  let t = <<adam-step-zero: step + 1 | step>>
  u = beta1 * u + (1 - beta1) * gradient
  v = beta2 * v + (1 - <<adam-wrong-beta: beta2 | beta1>>) * gradient ^ 2
  <<adam-multiplied: let a = u / (1 - beta1 ^ t)  let b = v / (1 - beta2 ^ t) | let a = u * (1 - beta1 ^ t)  let b = v * (1 - beta2 ^ t)>>
  x = x - lr * a / (<<adam-no-root: sqrt(b) | b>> + 1e-8)
}`,
  },
  {
    reference: 'adamw',
    source: `optimizer m(lr: positive, beta1: fraction = 0.9, beta2: fraction = 0.999, weightDecay: real = 0.01) {
  state u = 0
  state v = 0
  u = beta1 * u + (1 - beta1) * gradient
  v = beta2 * v + (1 - beta2) * gradient ^ 2
  let scale = <<adamw-epsilon: sqrt(v / (1 - beta2 ^ (step + 1))) + 1e-8 | (sqrt(v) + 1e-8) / sqrt(1 - beta2 ^ (step + 1))>>
  x = (1 - <<adamw-decay-without-rate: lr * weightDecay | weightDecay>>) * x - lr * u / (1 - beta1 ^ (step + 1)) / scale
}`,
  },
  {
    source: `optimizer m(lr: positive, beta: fraction = 0.9) {
  state d = 0
  d = beta * d + (1 - beta) * gradient
  x = x - lr * sign(<<momentum-unused: d | gradient>>)
}`,
  },
  {
    properties: ['exact'],
    reference: 'sgd',
    source: `optimizer m(lr: positive) {
  x = x - lr * <<divided-twice: average(gradientAt(x)) | average(gradientAt(x) / workers)>>
}`,
  },
  {
    properties: ['exact'],
    reference: 'sgd',
    source: `optimizer m(lr: positive, parts: count = 4) {
  <<no-zero-grad: let total = zeros() | state total = 0>>
  for k in 1 .. parts { total = total + gradientAt(x, fresh: true) }
  x = x - lr * average(<<accumulation-summed: total / parts | total>>)
}`,
  },
  {
    properties: ['exact'],
    reference: 'clipped',
    source: `optimizer m(lr: positive, limit: positive = 1) {
  x = x - lr * gradient * <<clip-max: min | max>>(1, limit / (norm(gradient) + 1e-12))
}`,
  },
  {
    reference: 'diloco',
    source: `optimizer m(lr: positive, period: count = 4) {
  state common = x
  x = x - lr * gradientAt(x)
  if (step + 1) mod period == 0 {
    common = common - 0.7 * average(<<outer-sign: common - x | x - common>>)
    <<no-download: x = common | if worker == 0 { x = common }>>
  }
}`,
  },
  {
    properties: ['exact'],
    reference: 'scaffold',
    source: `optimizer m(lr: positive, period: count = 4) {
  state common = x
  state mine = 0
  state c = 0
  x = x - lr * (gradientAt(x) - mine + c)
  if (step + 1) mod period == 0 {
    let next = mine - c + (common - x) / <<scaffold-scale: (period * lr) | period * lr>>
    <<scaffold-order: c = c + average(next - mine)  mine = next | mine = next  c = c + average(next - mine)>>
    common = average(x)
    x = common
  }
}`,
  },
  {
    source: `optimizer m(lr: positive, mu: real = 0.1) {
  let w = x
  for k in 1 .. 4 { w = w - lr * (gradientAt(<<local-wrong-point: w | x>>, fresh: true) + mu * <<prox-sign: (w - x) | (x - w)>>) }
  x = average(w)
}`,
  },
  {
    source: `optimizer m(lr: positive) {
  state e = 0
  let g = gradientAt(x)
  let c = topK(30%)(g + e)
  e = <<feedback-forgets: g + e - c | g - c>>
  x = x - lr * average(c)
}`,
  },
  {
    properties: ['exact'],
    source: `optimizer m(lr: positive) {
  state y = 0
  state last = 0
  let g = gradientAt(x)
  y = <<tracker-not-mixed: mix(y) | y>> + g - last
  last = g
  x = mix(x - lr * y)
}`,
  },
  {
    source: `optimizer m(lr: positive) {
  let chosen = permutation(workers, shared: true)[worker] < workers / 2
  let w = x - lr * gradientAt(x)
  x = <<absent-clients-count: average(w, weight: chosen) | average(chosen * w)>>
}`,
  },
  {
    properties: ['unbiased'],
    source: `compressor m {
  let keep = uniform() < 25%
  result = v * keep <<random-k-scale: / | *>> 25%
  bits = 16 * dimension
}`,
  },
  {
    properties: ['contractive'],
    source: `compressor m {
  let size = <<top-k-no-abs: abs(v) | v>>
  result = v * (size >= sort(size)[dimension - 3])
  bits = 3 * 64
}`,
  },
  {
    properties: ['unbiased'],
    reference: 'qsgd',
    source: `compressor m(levels: count = 4) {
  let top = max(norm(v), 1e-30)
  result = top * sign(v) * floor(abs(v) / top * levels + <<qsgd-normal: uniform() | normal()>>) / levels
  bits = 4 * dimension + 32
}`,
  },
  {
    properties: ['robust'],
    reference: 'trimmedMean',
    source: `aggregator m(cut: count = 1) {
  let ordered = sorted(all)
  result = sum([ofWorker(ordered, k) for k in cut ..< workers - cut]) / <<trimmed-divisor: (workers - 2 * cut) | workers>>
}`,
  },
  {
    properties: ['robust'],
    source: `aggregator m {
  let scores = [sum(norm(all - ofWorker(all, k)), over: workers) for k in 0 ..< workers]
  result = ofWorker(all, <<medoid-argmax: argmin | argmax>>(scores))
}`,
  },
];

export const SILENT_MISTAKES = PLANTED.flatMap((method) =>
  mistakesOf(method)
    .filter((name) => !NOT_SILENT.includes(name))
    .map((name) => ({ ...method, name, source: variantOf(method, name) })),
);

export const CORRECT_METHODS = PLANTED.map((method) => ({
  ...method,
  name: `without ${mistakesOf(method).join(', ')}`,
  source: variantOf(method),
}));
