/** Accelerated randomized gossip in continuous time, with two variables per worker that mix while it waits. */
import type { Graph } from '../../api/graph.ts';
import type { Finding } from '../../api/issue.ts';
import { defineOptimizer, type Surroundings } from '../../api/method.ts';
import { unusedIf } from '../../api/usage.ts';
import {
  createAcceleratedGossip,
  createEdgeClock,
  MAX_NODES_DECOMPOSED,
  startRows,
  withLoop,
} from '../../training/index.ts';
import { edgeGossipFacts } from './shared/edge-gossip-facts.ts';
import {
  checkEdgeClock,
  checkEdgeClockOn,
  EDGE_CLOCK_METRICS,
  EDGE_CLOCK_PARAMS,
  type EdgeClockValues,
  edgeClockMetrics,
  networkMetrics,
  sharesOn,
} from './shared/gossip-params.ts';

export const continuizedGossip = defineOptimizer({
  name: 'continuizedGossip',
  summary: 'Accelerated randomized gossip: Nesterov acceleration in continuous time, without synchronized steps.',
  doc: `Edges are activated as in \`randomizedGossip\`. Every worker has two vectors x and z, which are equal at first. Between activations, each
worker mixes them, \`dx = eta (z - x) dt\`, \`dz = eta (x - z) dt\`. When edge (v, w) is activated, x_v and x_w become their mean, and
\`z_v -= gain (x_v - x_w)\`, \`z_w += gain (x_v - x_w)\` with x from before the activation. With lambda2 the second smallest eigenvalue of
\`H = sum P_e (e_v - e_w)(e_v - e_w)^T\` and R the largest effective resistance of an edge under the conductances P_e:

- \`eta = sqrt(lambda2 / (2 R))\`, which is the **rate**, and \`gain = 1 / sqrt(2 lambda2 R)\`.

Mixing has a closed form, which a worker applies when one of its edges is activated; it only needs the time of its last activation. So a
step, which is one activation, costs the same on every network.

**Compared with plain gossip**, whose rate is r = lambda2 / 2, the rate is \`sqrt(r / R)\`. On a uniform ring of n workers, it is about
\`sqrt(2) pi / n^2\` instead of \`2 pi^2 / n^3\`; on a complete graph, both are \`1 / (n - 1)\`. Measured rates are at least as high.

**Needs** lambda2 and R of the whole network. They are computed for up to ${MAX_NODES_DECOMPOSED} workers; for larger networks, set \`connectivity\` and
\`resistance\`. A lower bound for lambda2 and an upper bound for R keep the guarantee, at a lower rate. R is \`n - 1\` if all edges are
equivalent (ring, torus, complete graph), and never more than the largest 1 / P_e.

**Cost** one message each way over one edge per step.

**Validated** against a step-by-step integration of the differential equation; the mean stays within 1e-12; rates and speed-ups of
an independent program on ring, line, grid and complete graph (fixed seeds).

**Written form** With uniform rates, the body below has the same meetings, simulated time and bytes, and the two workers of each meeting
end with the same x within 1e-12. Its metrics differ slightly: they see each worker as it was after its last meeting, while the built-in
method first mixes all workers up to the current time.`,
  written: `/** Continuized gossip (Even and others, 2021): \`x\` and \`z\` mix while a worker waits, and jump when it meets a neighbor. */
optimizer acceleratedPairs(connectivity: positive, resistance: positive) {
  state z = x
  state last: real = 0
  let rate  = sqrt(connectivity / (2 * resistance))
  let mixed = (1 - exp(-2 * rate * (meetingTime - last))) / 2 * (z - x)
  let y     = x + mixed
  let apart = y - partner(y)
  x    = y - apart / 2
  z    = z - mixed - apart / sqrt(2 * connectivity * resistance)
  last = meetingTime
}`,
  writtenDifferences: [
    {
      in: 'weights',
      settings: ['count'],
      doc:
        "The text reports each worker's value at its last meeting. The built-in version advances all values to " +
        'the current time.',
    },
  ],
  cites: [
    {
      authors: 'M. Even, R. Berthier, F. Bach, N. Flammarion, P. Gaillard, H. Hendrikx, L. Massoulie, A. Taylor',
      title: 'Continuized Accelerations of Deterministic and Stochastic Gradient Descents, and of Gossip Algorithms',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    ...EDGE_CLOCK_PARAMS,
    connectivity: {
      kind: 'real',
      min: 0,
      doc: 'Second smallest eigenvalue lambda2 of H, or a lower bound on it; 0 computes it.',
      default: 0,
    },
    resistance: {
      kind: 'real',
      min: 0,
      doc: 'Largest effective resistance R of an edge, or an upper bound on it; 0 computes it.',
      default: 0,
    },
  },
  examples: ['continuizedGossip', 'continuizedGossip(rates: metropolis)'],
  metrics: EDGE_CLOCK_METRICS,
  check: checkEdgeClock,
  unused: ({ edgeRates }) => unusedIf(edgeRates.length > 0, ['rates'], '`edgeRates` replaces it', 'remove one of them'),
  facts: () => edgeGossipFacts(true),
  bounds: (_problem, values, { graph }) => {
    const used = graph && constantsOn(graph, values);
    const rate = used && Math.sqrt(used.connectivity / (2 * used.resistance));
    return { ...edgeClockMetrics(graph, values), rate };
  },
  requires: (_problem, values, around) => [
    ...checkEdgeClockOn(around.graph, values),
    ...checkConstants(values, around),
  ],
  build: (values) => ({
    start(setting) {
      const { problem, nWorkers, graph, stream, clock } = setting;
      if (!graph) throw new Error('expected a network to gossip on, found none');
      const { dimension } = problem;
      const { nEdges } = graph;
      const { connectivity, resistance } = constantsOn(graph, values) ?? NOTHING_RINGS;
      const decay = -2 * Math.sqrt(connectivity / (2 * resistance));
      const gain = 1 / Math.sqrt(2 * connectivity * resistance);
      const gossip = createAcceleratedGossip(startRows(setting), dimension, { decay, gain });
      const { ends } = graph;
      const { time, next, state } = createEdgeClock(sharesOn(graph, values), ends, stream('clock'));
      function activateEdges(most: number): number {
        const events = next(most);
        if (nEdges > 0) {
          clock?.meetAt(ends, events.edges, events.from, events.to);
          gossip.average(events);
        }
        return events.to - events.from;
      }
      return {
        x: gossip.x,
        nRows: nWorkers,
        state: { ...gossip.state, ...state },
        touched: 2 * dimension,
        flowTime: () => time[0],
        step: withLoop(
          () => activateEdges(1),
          (_from, most) => activateEdges(most),
        ),
        present: () => gossip.present(time[0]),
      };
    },
  }),
});

interface Constants {
  readonly connectivity: number;
  readonly resistance: number;
}

/** Without edges nothing is averaged, so any constants are valid. */
const NOTHING_RINGS: Constants = { connectivity: 1, resistance: 1 };

/** The given constants; missing ones are computed. `null` if this is not possible. */
function constantsOn(graph: Graph, values: EdgeClockValues & Constants): Constants | null {
  const { connectivity, resistance } = values;
  if (connectivity > 0 && resistance > 0) return { connectivity, resistance };
  const metrics = networkMetrics(graph, values);
  return (
    metrics && {
      connectivity: connectivity || metrics.connectivity,
      resistance: resistance || metrics.largestResistance,
    }
  );
}

/** H has trace 2 and n - 1 eigenvalues other than 0. The sum of shares times resistances is n - 1. */
function checkConstants({ connectivity, resistance }: Constants, { shape, graph }: Surroundings): readonly Finding[] {
  const n = graph?.nNodes ?? shape?.nRanks ?? 0;
  if (n < 2) return [];
  const code = 'optimizer/constants';
  if (connectivity > (2 / (n - 1)) * (1 + 1e-9)) {
    const message = `no network of ${n} workers has a \`connectivity\` above 2 / ${n - 1}, found ${connectivity}`;
    return [{ code, message, hint: 'give a lower bound, or omit it', param: 'connectivity' }];
  }
  if (resistance > 0 && resistance < (n - 1) * (1 - 1e-9)) {
    const message = `no network of ${n} workers has a largest \`resistance\` below ${n - 1}, found ${resistance}`;
    return [{ code, message, hint: 'give an upper bound, or omit it', param: 'resistance' }];
  }
  if (n <= MAX_NODES_DECOMPOSED || (connectivity > 0 && resistance > 0)) return [];
  return [
    {
      code,
      message: `the constants of a network are computed for up to ${MAX_NODES_DECOMPOSED} workers, found ${n}: expected \`connectivity\` and \`resistance\``,
      hint: `give bounds for them: \`resistance: ${n - 1}\` is exact if all edges are equivalent`,
      param: connectivity > 0 ? 'resistance' : 'connectivity',
    },
  ];
}
