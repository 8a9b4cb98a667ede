/** Names and summaries of the categories of kinds, for messages, lists and help, in the order of the manual. */
import type { Category } from './descriptor.ts';

export interface CategoryInfo {
  /** Such as `topologies`. */
  readonly plural: string;
  /** What messages call a kind of this category, if the name of the category is not the usual term. */
  readonly noun?: string;
  /** The heading in the reference, if the plural is not the usual term. */
  readonly title?: string;
  /** One line that says what the kinds of this category are. */
  readonly summary: string;
}

export const CATEGORIES: Readonly<Record<Category, CategoryInfo>> = {
  topology: { plural: 'topologies', summary: 'a network: ranks, switches and the links between them' },
  algorithm: {
    plural: 'algorithms',
    title: 'Collective algorithms',
    summary: 'a collective algorithm: which chunks each rank sends to which rank in each step',
  },
  workload: {
    plural: 'workloads',
    summary: 'a neural network as a list of layers, each with its gradient size and compute time',
  },
  problem: { plural: 'problems', summary: 'what is trained: an objective with its data and its known optimum' },
  optimizer: { plural: 'optimizers', summary: 'an optimizer: an update rule with its hyperparameters' },
  engine: { plural: 'engines', summary: 'a simulator that computes the time of a collective on a network' },
  routing: {
    plural: 'routings',
    title: 'Routing policies',
    summary: 'how messages are spread over the paths of a network',
  },
  overlap: {
    plural: 'overlaps',
    title: 'Overlap strategies',
    summary: 'how gradients are grouped into collectives that overlap with computation',
  },
  division: {
    plural: 'divisions',
    title: 'Parallel layouts',
    noun: 'parallel layout',
    summary: 'a parallel layout: how a language model, its batch and its optimizer state are sharded across ranks',
  },
  program: {
    plural: 'programs',
    title: 'Training frameworks',
    noun: 'training framework',
    summary: 'a training framework: its kernel speed, communication overlap, memory use and flags',
  },
  scaling: {
    plural: 'scalings',
    title: 'Scaling laws',
    noun: 'scaling law',
    summary: 'a scaling law for training plans: the tokens needed for a given optimizer, batch size or loss',
  },
  accelerator: {
    plural: 'accelerators',
    summary: 'the GPU or other accelerator of a rank, which determines the compute time of a layer',
  },
  layer: { plural: 'layers', summary: 'a neural network layer: its parameters and matrix multiplications' },
  dataset: { plural: 'datasets', summary: 'labelled samples for training and evaluation' },
  workers: {
    plural: 'workers',
    summary: 'the workers that compute gradients, and how their gradients are delayed, compressed and aggregated',
  },
  aggregator: { plural: 'aggregators', summary: 'how the gradients of all workers are combined into one' },
  attack: { plural: 'attacks', summary: 'what Byzantine (faulty or malicious) workers send' },
  compressor: { plural: 'compressors', summary: 'how a worker compresses its gradient before sending it' },
  law: {
    plural: 'laws',
    title: 'Distributions',
    noun: 'distribution',
    summary: 'a probability distribution of compute or communication times',
  },
  barrier: { plural: 'barriers', summary: 'which workers a step waits for: all, the fastest, or none' },
  delay: {
    plural: 'delays',
    title: 'Gradient delays',
    summary: 'gradient staleness: by how many steps a gradient is delayed',
  },
  chart: { plural: 'charts', summary: 'a chart type for results' },
  measurement: { plural: 'measurements', summary: 'measurements from another system, read from a file' },
  metric: { plural: 'metrics', summary: 'a metric that is derived from the results of a run' },
  exporter: { plural: 'exporters', summary: 'a file format for exporting results' },
  schedule: {
    plural: 'schedules',
    title: 'Learning-rate schedules',
    summary: 'a learning-rate schedule: a factor on the step size that depends on the step',
  },
  group: { plural: 'groups', title: 'Symmetry groups', summary: 'a symmetry group for a sampler or a model' },
  cause: {
    plural: 'causes',
    title: 'Causes of slow collectives',
    summary: 'a possible cause of slow collectives, which `diagnose` tests against a measured log',
  },
};

export const CATEGORY_NAMES = Object.keys(CATEGORIES) as readonly Category[];

/** The category in a sentence: `topology`, `parallel layout`. */
export const nounOf = (category: Category): string => CATEGORIES[category].noun ?? category;

/** `a topology`, `an algorithm` */
export function withArticle(category: Category): string {
  const noun = nounOf(category);
  return `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}
