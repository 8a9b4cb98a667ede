/** The fields `better`, `uploads` and `compressesJointly`. */
import { defineAlgorithm, defineCompressor, definePlugin, defineProblem } from 'syncline/plugin';

const described = (name) => ({
  name,
  summary: 'A small test.',
  doc: 'A small test.',
  cites: [],
  params: {},
  examples: [name],
});

const slope = defineProblem({
  ...described('slope'),
  metrics: [
    { name: 'loss', unit: '', fold: 'last', doc: 'Half the square.' },
    { name: 'plainError', unit: '', fold: 'last', better: 'higher', doc: 'One minus the loss.' },
    { name: 'plainScore', unit: '', fold: 'last', better: 'lower', doc: 'Twice the loss.' },
  ],
  facts: () => ({ dimension: 1, role: 'minimum', smoothness: 1, strongConvexity: 1, stiffness: 1, optimum: 0 }),
  build: () => ({
    dimension: 1,
    start: (x) => void x.fill(1),
    gradient: (x, out) => void out.set(x),
    measure: ([x]) => ({ loss: (x * x) / 2, plainError: 1 - (x * x) / 2, plainScore: x * x }),
  }),
});

const toFirst = (name, uploads) =>
  defineAlgorithm({
    ...described(name),
    requires: () => [],
    servers: () => [0],
    uploads: () => uploads,
    build: ({ shape: { nRanks } }) => ({
      nRanks,
      nChunks: 1,
      nSteps: 2,
      stepsPerPhase: 1,
      emit(step, out) {
        for (let rank = 1; rank < nRanks; rank++) step === 0 ? out.reduce(0, rank, 0) : out.copy(0, 0, rank);
      },
    }),
  });

const jointly = defineCompressor({
  ...described('jointly'),
  compressesJointly: true,
  unbiased: () => true,
  bits: (_values, dimension) => 16 * dimension,
  build: () => ({ state: {}, compress: (gradient, out) => void out.set(gradient) }),
});

export default definePlugin({
  apiVersion: 1,
  kinds: [slope, toFirst('atOnce', 'eager'), toFirst('afterAll', 'barrier'), jointly],
});
