/** A data set and a problem that use the new fields of the plugin API. */
import { defineDataset, definePlugin, defineProblem } from 'syncline/plugin';

const texts = { summary: 'A test.', doc: 'A test.', cites: [] };
const samples = (...features) => ({
  nSamples: features.length,
  nFeatures: 1,
  nClasses: null,
  features: Float64Array.from(features),
  labels: Float64Array.from(features, (x) => 6 * x),
});

const rods = defineDataset({
  ...texts,
  name: 'rods',
  params: {},
  examples: ['rods'],
  shape: () => ({ nSamples: 2, nFeatures: 1, nClasses: null }),
  build: () => ({ train: samples(-1, 1), test: samples(2) }),
  schema: () => ({ features: [{ name: 'length', center: 10, scale: 2 }], label: 'mass', testRows: [7] }),
});

const gain = defineProblem({
  ...texts,
  name: 'gain',
  params: {
    data: { kind: 'kind', of: 'dataset', doc: 'The samples.' },
    goal: { kind: 'real', doc: 'The solution.', synonyms: ['aim'] },
  },
  examples: ['gain(rods, 3)'],
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'A test.' }],
  facts: () => ({ dimension: 1, role: 'minimum' }),
  build: ({ data, goal }) => ({
    dimension: 1,
    start: (x) => void x.fill(0),
    gradient: (x, out) => void out.fill(x[0] - goal),
    measure: (x) => ({ loss: (x[0] - goal) ** 2 / 2 }),
    model: () => ({ data, names: ['slope'], outputs: (x, { features }) => features.map((a) => x[0] * a) }),
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [rods, gain] });
