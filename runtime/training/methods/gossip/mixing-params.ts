/** Common parameters and metrics of methods that average with neighbours. */
import type { Params } from '../../../api/descriptor.ts';
import type { Graph } from '../../../api/graph.ts';
import type { Finding } from '../../../api/issue.ts';
import type { MetricInfo, Metrics } from '../../../api/run.ts';
import { type UnusedArguments, unusedIf } from '../../../api/usage.ts';
import { formatRounded } from '../../../base/text/format-rounded.ts';
import { cacheByGraph } from './cache-by-graph.ts';
import {
  givenMixing,
  lowerBoundOfRate,
  MAX_NODES_DECOMPOSED,
  type Mixing,
  maxDegreeMixing,
  metropolisMixing,
  mixingRate,
  slowed,
} from './mixing.ts';
import { checkEdgeCount, checkPerEdge, type PerEdge, perEdgeParam } from './per-edge.ts';

export const MIXING_PARAMS = {
  weights: {
    kind: 'choice',
    doc: 'Weights of the neighbours in an average. They are symmetric; the worker itself gets the remaining weight.',
    default: 'metropolis',
    choices: {
      metropolis:
        'Each neighbour has the weight 1 / (1 + the larger of the two degrees), so that workers only need to know their neighbours.',
      maxDegree: 'Each neighbour has the weight 1 / (1 + the largest degree of the network).',
    },
  },
  edgeWeights: perEdgeParam('Weight', 'weights'),
} as const satisfies Params;

export interface MixingValues {
  readonly weights: keyof typeof MIXING_PARAMS.weights.choices;
  readonly edgeWeights: readonly number[];
  /** Fraction by which a worker moves toward the average; 0 or absent for a full step. */
  readonly consensusStep?: number;
}

export const MIXING_METRICS = [
  {
    name: 'mixingRate',
    unit: '',
    better: 'lower',
    doc: 'Largest absolute eigenvalue of the averaging matrix except 1: the factor by which the distance from consensus shrinks per round. No value beyond 512 workers.',
  },
  {
    name: 'spectralGap',
    unit: '',
    better: 'higher',
    doc:
      'Spectral gap: one minus the largest eigenvalue of the averaging matrix except 1 (the largest ' +
      'absolute one if workers average in rounds; taken from the expected matrix if one edge averages at a ' +
      'time). A larger gap means that workers agree sooner. No value beyond 512 workers.',
  },
] as const satisfies readonly MetricInfo[];

const WEIGHTS_OF = {
  metropolis: metropolisMixing,
  maxDegree: maxDegreeMixing,
} as const satisfies Record<MixingValues['weights'], unknown>;

/** The averaging matrix for the network of a run. The checks have ensured before that there is one. */
export function mixingOn(graph: Graph | null, { weights, edgeWeights, consensusStep }: MixingValues): Mixing {
  if (!graph) throw new Error('expected a network to average on, found none');
  const mixing = edgeWeights.length > 0 ? givenMixing(graph, edgeWeights) : WEIGHTS_OF[weights](graph);
  return consensusStep ? slowed(mixing, consensusStep) : mixing;
}

const rateOn = cacheByGraph((graph, values: MixingValues) => mixingRate(mixingOn(graph, values)));

/** Values of `MIXING_METRICS`. */
export function mixingMetrics(graph: Graph | null, { weights, edgeWeights, consensusStep }: MixingValues): Metrics {
  if (!graph || graph.nNodes > MAX_NODES_DECOMPOSED) return { mixingRate: null, spectralGap: null };
  const rate = rateOn(graph, { weights, edgeWeights, consensusStep });
  return { mixingRate: rate, spectralGap: 1 - rate };
}

const perEdge = ({ weights, edgeWeights }: MixingValues): PerEdge => ({
  names: ['edgeWeights', 'weights'],
  listed: edgeWeights,
  ruleIsDefault: weights === MIXING_PARAMS.weights.default,
});

/** Checks the values of the mixing, for `check` of a descriptor. */
export const checkMixing = (values: MixingValues): readonly Finding[] => checkPerEdge(perEdge(values));

const ROUNDING = 1e-9;

/** For `requires` of a descriptor: checks given weights against the network. */
export function checkMixingOn(graph: Graph | null, values: MixingValues): readonly Finding[] {
  const miscounted = checkEdgeCount(perEdge(values), graph);
  if (!graph || values.edgeWeights.length === 0 || miscounted.length > 0) return miscounted;
  const mixing = mixingOn(graph, values);
  // Without negative weights, no eigenvalue is below -1.
  const rank = mixing.own.findIndex((weight) => weight < -ROUNDING);
  if (rank === -1) return [];
  const rate = mixingMetrics(graph, values).mixingRate ?? lowerBoundOfRate(mixing);
  if (rate <= 1 + ROUNDING) return [];
  return [
    {
      code: 'optimizer/network',
      message: `the averages diverge with these weights: expected a mixing rate of at most 1, found ${formatRounded(rate)}`,
      hint: `use smaller weights; the neighbours of rank ${rank} have ${formatRounded(1 - mixing.own[rank])} together, and the rank itself gets the rest up to 1`,
      param: 'edgeWeights',
    },
  ];
}

/** For `unused` of a descriptor with `MIXING_PARAMS`. */
export const unusedMixing = ({ edgeWeights }: Pick<MixingValues, 'edgeWeights'>): readonly UnusedArguments[] =>
  unusedIf(edgeWeights.length > 0, ['weights'], '`edgeWeights` replaces it', 'remove one of them');
