/**
 * Common parts of methods in which one edge at a time averages its ends: the frequencies of the edges, and the metrics
 * of the network that determine the convergence rate. With P_e the share of edge e, H is the sum of P_e (e_v - e_w)(e_v
 * - e_w)^T over the edges (v, w).
 */
import type { Params } from '../../../api/descriptor.ts';
import type { Graph } from '../../../api/graph.ts';
import type { Finding } from '../../../api/issue.ts';
import type { MetricInfo, Metrics } from '../../../api/run.ts';
import {
  cacheByGraph,
  checkEdgeCount,
  checkPerEdge,
  effectiveResistances,
  laplacian,
  MAX_NODES_DECOMPOSED,
  MIXING_METRICS,
  type PerEdge,
  perEdgeParam,
  symmetricEigenvalues,
} from '../../../training/index.ts';

export const EDGE_CLOCK_PARAMS = {
  rates: {
    kind: 'choice',
    doc: 'How often each edge is activated. The rates of all edges sum to one activation per unit of time.',
    default: 'uniform',
    choices: {
      uniform: 'All edges with the same rate.',
      workers: 'Every worker has the same rate and averages with a random neighbour.',
      metropolis: 'In proportion to 1 / (1 + the larger degree of the two ends).',
    },
  },
  edgeRates: perEdgeParam('Relative rate', 'rates'),
} as const satisfies Params;

export interface EdgeClockValues {
  readonly rates: keyof typeof EDGE_CLOCK_PARAMS.rates.choices;
  readonly edgeRates: readonly number[];
}

export const EDGE_CLOCK_METRICS = [
  MIXING_METRICS[1],
  {
    name: 'largestResistance',
    unit: '',
    doc: 'Largest effective resistance between the ends of an edge, with the rates of the edges as conductances; with n workers, it is at least n - 1, and exactly n - 1 if all edges are equivalent. No value beyond 512 workers.',
  },
  {
    name: 'meanResistance',
    unit: '',
    doc: 'Mean over the edges of the effective resistance between their ends. No value beyond 512 workers.',
  },
  {
    name: 'rate',
    unit: '',
    doc: 'Guaranteed exponential rate of the expected squared error per unit of time, in which one edge is activated on average. No value if the eigenvalues of the network are not known.',
  },
] as const satisfies readonly MetricInfo[];

const WEIGHT_OF: Readonly<Record<EdgeClockValues['rates'], (v: number, w: number) => number>> = {
  uniform: () => 1,
  workers: (v, w) => 1 / v + 1 / w,
  metropolis: (v, w) => 1 / (1 + Math.max(v, w)),
};

/** P_e in the order of `graph.ends`. The sum is 1. */
export function sharesOn({ nEdges, ends, start }: Graph, { rates, edgeRates }: EdgeClockValues): Float64Array {
  const degree = (v: number) => start[v + 1] - start[v];
  const weightOf = WEIGHT_OF[rates];
  const shares = new Float64Array(nEdges);
  let total = 0;
  for (let e = 0; e < nEdges; e++) {
    shares[e] = edgeRates[e] ?? weightOf(degree(ends[2 * e]), degree(ends[2 * e + 1]));
    total += shares[e];
  }
  return shares.map((share) => share / total);
}

export interface NetworkMetrics {
  /** Second smallest eigenvalue of H, the algebraic connectivity. */
  readonly connectivity: number;
  readonly largestResistance: number;
  readonly meanResistance: number;
}

/** `null` for networks that are too large for the decomposition, and for those without edges. */
export const networkMetrics = cacheByGraph((graph, values: EdgeClockValues): NetworkMetrics | null => {
  if (graph.nNodes > MAX_NODES_DECOMPOSED || graph.nEdges === 0) return null;
  const shares = sharesOn(graph, values);
  const rate = (e: number) => shares[e];
  const resistances = effectiveResistances(graph, rate);
  return {
    connectivity: symmetricEigenvalues(laplacian(graph, rate))[1],
    largestResistance: resistances.reduce((a, b) => Math.max(a, b)),
    meanResistance: resistances.reduce((a, b) => a + b) / graph.nEdges,
  };
});

/** Values of `EDGE_CLOCK_METRICS` except for the rate, which depends on the method. */
export function edgeClockMetrics(graph: Graph | null, values: EdgeClockValues): Metrics {
  const metrics = graph && networkMetrics(graph, values);
  if (!metrics) return { spectralGap: null, largestResistance: null, meanResistance: null };
  const { connectivity, largestResistance, meanResistance } = metrics;
  return { spectralGap: connectivity / 2, largestResistance, meanResistance };
}

const perEdge = ({ rates, edgeRates }: EdgeClockValues): PerEdge => ({
  names: ['edgeRates', 'rates'],
  listed: edgeRates,
  ruleIsDefault: rates === EDGE_CLOCK_PARAMS.rates.default,
});

/** Checks the values of the edge clock, for `check` of a descriptor. */
export const checkEdgeClock = (values: EdgeClockValues): readonly Finding[] => checkPerEdge(perEdge(values));

/** Checks that the edge clock fits a graph, for `requires` of a descriptor. */
export const checkEdgeClockOn = (graph: Graph | null, values: EdgeClockValues): readonly Finding[] =>
  checkEdgeCount(perEdge(values), graph);
