/** Decentralized SGD: every worker has its own iterate and averages it with its neighbours. */
import { newVector } from '../../api/device/vectors.ts';
import type { Finding } from '../../api/issue.ts';
import { defineOptimizer, type Setting, type Surroundings } from '../../api/method.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import {
  cacheByGraph,
  checkMixing,
  checkMixingOn,
  checkRule,
  checkRuleOn,
  checkStep,
  createMixer,
  factsOfRule,
  fastestMode,
  hasExactGradients,
  LOCAL_RULE_PARAM,
  localSteps,
  localUsage,
  MAX_NODES_DECOMPOSED,
  MIXING_METRICS,
  MIXING_PARAMS,
  type MixingValues,
  mixingMetrics,
  mixingOn,
  prefixState,
  rowViews,
  smallestMixingEigenvalue,
  startRows,
  unusedMixing,
} from '../../training/index.ts';
import { exchangeIterates } from './shared/exchange-iterates.ts';
import { averageWith, checkPeers, PEERS_PARAM, peersMetrics, sendersOn } from './shared/peers.ts';

export const gossipSgd = defineOptimizer({
  name: 'gossipSgd',
  summary: 'Decentralized SGD (D-PSGD): every worker takes a gradient step, then averages with its neighbours.',
  doc: `Each worker has its own weights, and averages them only with its neighbours in the network.

Let X have the weights of each worker as a row, let G have each
worker's gradient at its own weights, and let W be the averaging matrix. \`order\` selects the update:

- **stepFirst** (adapt, then combine): \`X = W (X - lr G)\`;
- **mixFirst** (combine, then adapt; Lian et al.): \`X = W X - lr G\`.

W is symmetric and its rows sum to 1, so the mean of the workers' weights takes a step with the mean gradient. The workers' weights differ from each other, and
more so with a larger learning rate.

If the workers have different data, their mean converges to a point beside the optimum. This bias shrinks with \`lr\`. For \`stepFirst\` on quadratics with curvatures
H and centres C, the final weights solve \`(I - W (I - lr H)) X = lr W H C\`.

**Plain averaging** The problem \`consensus\` has no gradient, so each step is \`X = W X\`, as in Xiao and Boyd. The learning rate then has no effect.

**Other optimizers** Instead of a step size, each worker can have its own optimizer: \`gossipSgd(momentum(lr: 0.1, weightDecay:
1e-4))\`. Its state, such as the momentum, is not averaged. Published runs on ImageNet use momentum, weight decay and a schedule.

**Compression** With \`workers(8, compressor: topK(share: 0.1), errorFeedback: true)\`, the method is CHOCO-SGD. The neighbours of worker v keep a copy \`c_v\` of its
weights \`x_v\`. The worker sends only the compressed difference from that copy, and then moves towards its neighbours' copies:

\`\`\`text
c_v = c_v + compress(x_v - c_v)
x_v = x_v + consensusStep sum W_vw (c_w - c_v)
\`\`\`

The output of an unbiased compressor is scaled down by the factor that minimizes its error. Without error feedback, the copy is just \`compress(x_v)\`, and the
workers do not reach consensus.

**Corrupted neighbours** With an aggregator, as in \`workers(8, aggregator: median)\`, each worker combines its own and its neighbours' weights with that aggregator
instead of W, as in BRIDGE. With \`centeredClipping(center: zero)\`, this is ClippedGossip.

An aggregator treats all neighbours equally, so workers with more neighbours have more influence. With unequal data, even \`trimmedMean(0)\` therefore ends away from
the common minimum.

**mixingRate** is the largest absolute eigenvalue of W except 1: without gradients, the differences between workers decrease by this
factor per round. For a ring of n workers, it is \`(1 + 2 cos(2 pi / n)) / 3\`.

**Changing neighbours** With \`peers: onePeerExponential\`, each worker averages with only one other worker per step, as in stochastic gradient push (SGP). In step k,
worker v takes the mean with worker \`v - 2^(k mod ceil(log2 n))\`, modulo \`n\`. If n is a power of two and there are no gradients, all workers have the exact mean
after \`log2 n\` steps, and the \`mixingRate\` is 0. For other n, the \`mixingRate\` is the mean factor per step.

With \`peers: randomMatching\`, pairs of neighbours average, and each step draws new pairs. On a complete graph of n workers, a step reduces the
expected squared distance from consensus by the factor \`(n - 2) / (2 (n - 1))\` if n is even, and by 1/2 if it is odd. There is no
mixingRate.

**Cost** In each step, a worker sends its weights to every neighbour, or to at most one worker with the other values of \`peers\`. It waits only for the workers from
which it receives. With \`order: mixFirst\`, the messages are sent while the gradients are computed.

**Validated** the fixed point on heterogeneous quadratics equals the solution of the linear system; on a complete graph it equals
SGD with the mean gradient. The one-peer exponential graph averages exactly for powers of two, and at the mixingRate for other
numbers; random matchings contract as the formula says. With momentum, with compression and
with medians, the iterates match independent implementations within 1e-13.`,
  boxTitles: [{ title: 'Decentralized gradient descent', isDeterministic: true }],
  written: `/** Decentralized SGD (Lian and others, 2017), with the step before the average. */
optimizer neighbourSteps(lr: positive) {
  x = mix(x - lr * gradientAt(x))
}`,
  writtenDifferences: [
    {
      in: 'weights',
      settings: ['attack'],
      doc:
        'An `attack` acts on the weights that the text sends, and on their change since the last exchange in the ' +
        'built-in version.',
    },
    {
      in: 'weights',
      settings: ['errorFeedback'],
      doc:
        'With `errorFeedback`, the built-in version is CHOCO-SGD. The text applies the feedback to each message ' +
        'of `mix`.',
    },
  ],
  boxVariants: { lr: { name: 'inner', replace: { 'x - lr * gradientAt(x)': 'inner(x, gradientAt(x))' } } },
  cites: [
    {
      authors: 'X. Lian, C. Zhang, H. Zhang, C.-J. Hsieh, W. Zhang, J. Liu',
      title:
        'Can Decentralized Algorithms Outperform Centralized Algorithms? A Case Study for Decentralized Parallel SGD',
      venue: 'NeurIPS',
      year: 2017,
    },
    {
      authors: 'L. Xiao, S. Boyd',
      title: 'Fast linear iterations for distributed averaging',
      venue: 'Systems & Control Letters 53',
      year: 2004,
    },
    {
      authors: 'M. Assran, N. Loizou, N. Ballas, M. Rabbat',
      title: 'Stochastic Gradient Push for Distributed Deep Learning',
      venue: 'ICML',
      year: 2019,
    },
    {
      authors: 'A. Koloskova, S. U. Stich, M. Jaggi',
      title: 'Decentralized Stochastic Optimization and Gossip Algorithms with Compressed Communication',
      venue: 'ICML',
      year: 2019,
    },
    {
      authors: 'C. Fang, Z. Yang, W. U. Bajwa',
      title: 'BRIDGE: Byzantine-Resilient Decentralized Gradient Descent',
      venue: 'IEEE Transactions on Signal and Information Processing over Networks 8',
      year: 2022,
    },
    {
      authors: 'B. Ying, K. Yuan, Y. Chen, H. Hu, P. Pan, W. Yin',
      title: 'Exponential Graph is Provably Efficient for Decentralized Deep Training',
      venue: 'NeurIPS',
      year: 2021,
    },
  ],
  params: {
    lr: LOCAL_RULE_PARAM,
    order: {
      kind: 'choice',
      doc: 'Whether a worker takes its gradient step before or after it averages.',
      default: 'stepFirst',
      choices: {
        stepFirst: 'First the step, then the average, which includes the new gradients.',
        mixFirst: 'First the average, then the step: averaging and gradients can run at the same time.',
      },
    },
    ...MIXING_PARAMS,
    peers: PEERS_PARAM,
    consensusStep: {
      kind: 'fraction',
      doc:
        'Consensus step size: the fraction by which a worker moves toward the average with its ' +
        'neighbours in each step. 0 selects a full step, or with error feedback the fraction of a message that compression keeps, such as 0.1 for `topK(10%)`. This is a heuristic; tune it for a comparison.',
      default: 0,
      suggestions: ['0.3', '0.1'],
    },
  },
  knownAs: ['D-PSGD', 'decentralized SGD'],
  calledElsewhere: ['sgp', 'choco', 'chocosgd', 'clippedgossip'],
  synonyms: ['dsgd', 'dgd', 'gossip'],
  namesakes: [
    {
      name: 'DistributedNeighborAllreduceOptimizer (BlueFog)',
      spellings: ['DistributedAdaptWithCombineOptimizer'],
      write: 'gossipSgd($, order: mixFirst)',
      differs: 'Without `is_weighted`, it averages uniformly over the neighbors, which differs if their numbers do.',
    },
    {
      name: 'DistributedAdaptThenCombineOptimizer (BlueFog)',
      write: 'gossipSgd($)',
      differs: 'It also averages uniformly without `is_weighted`.',
    },
  ],
  examples: [
    'gossipSgd(lr: 0.1)',
    'gossipSgd(momentum(lr: 0.01, momentum: 0.9, schedule: stepDecay(every: 1000)))',
    'gossipSgd(lr: 0.05, order: mixFirst, weights: maxDegree)',
    'gossipSgd(lr: 0.1, peers: onePeerExponential)',
    'gossipSgd(lr: 0.1, peers: randomMatching)',
  ],
  metrics: MIXING_METRICS,
  unused: unusedMixing,
  innerUsage: (_, usage) => ({ lr: localUsage(usage) }),
  facts: ({ lr, order, peers }) => ({
    ...factsOfRule(lr),
    talks: 'neighbours',
    exchanges: peers === 'all' ? 1 : 0,
    sendsEarly: order === 'mixFirst',
    accepts: ['minimum', 'consensus'],
    applies: peers === 'all' ? ['aggregator', 'attack', 'compressor'] : [],
  }),
  check: (values) => [...checkRule('lr', values.lr), ...checkMixing(values), ...checkPeers(values)],
  bounds: (_problem, values, { graph }) =>
    values.peers === 'all' ? mixingMetrics(graph, values) : peersMetrics(values.peers, graph),
  requires(problem, { lr, order, peers, ...mixing }, around) {
    const ofWeights = checkMixingOn(around.graph, mixing);
    const isMixedFirst = typeof lr === 'number' && order === 'mixFirst' && peers === 'all' && ofWeights.length === 0;
    const ofConsensus = isMixedFirst ? checkMixFirst(lr, problem, mixing, around) : [];
    return ofConsensus.length > 0 ? ofConsensus : [...checkRuleOn('lr', lr, problem, around), ...ofWeights];
  },
  onDevice: 'build',
  build: ({ lr, order, peers, ...values }) => ({
    start(given) {
      const setting = given.facts.role === 'consensus' ? withoutGradients(given) : given;
      const { problem, nWorkers, graph, clock } = setting;
      const n = problem.dimension;
      const mixer = peers === 'all' ? createMixer(mixingOn(graph, values), n) : undefined;
      const x = startRows(setting, mixer?.x);
      const before = mixer?.input ?? newVector(x.length);
      const [rows, earlier] = [rowViews(n)(x), rowViews(n)(before)];
      const steps = localSteps(lr, setting);
      const everyone = Int32Array.from(rows.keys());
      const stepsFirst = order === 'stepFirst';
      const { messages } = setting.gradients;
      const exchange = mixer && messages && exchangeIterates(messages, setting, values, x);
      const sendersIn = peers === 'all' ? undefined : sendersOn(peers, setting);
      return {
        x,
        nRows: nWorkers,
        state: { x, ...steps.state, ...(exchange && prefixState('exchange', exchange.state)) },
        step(step) {
          const take = (worker: number, from: readonly Float64Array[], to: readonly Float64Array[]): void =>
            steps.take(worker, rows[worker], from[worker], to[worker], step);
          if (stepsFirst) steps.expect?.(everyone, rows);
          if (stepsFirst && typeof lr === 'number' && mixer && !exchange) {
            const { gradients } = setting;
            for (let worker = 0; worker < nWorkers; worker++) gradients.own(worker, rows[worker], earlier[worker]);
            mixer.descend(lr);
            mixer.mix();
            return;
          }
          if (stepsFirst) for (let worker = 0; worker < nWorkers; worker++) take(worker, rows, earlier);
          else before.set(x);
          const senders = sendersIn?.(step);
          if (exchange) exchange.average(before, x);
          else if (senders) averageWith(senders, before, x, n);
          else mixer?.mix();
          if (!stepsFirst) steps.expect?.(everyone, earlier);
          if (!stepsFirst) for (let worker = 0; worker < nWorkers; worker++) take(worker, earlier, rows);
          // After the gradients, also if messages are sent while they are computed.
          if (senders) clock?.exchangeWith(senders, !stepsFirst);
        },
      };
    },
  }),
});

/** The gradients are 0, and take no time. */
const withoutGradients = (setting: Setting): Setting => ({
  ...setting,
  gradients: { ...setting.gradients, expect: undefined, own: (_worker, _x, out) => void out.fill(0) },
});

const smallestEigenvalueOn = cacheByGraph((graph, values: MixingValues) =>
  smallestMixingEigenvalue(mixingOn(graph, values)),
);

/** A step multiplies the differences between workers by W - lr a. */
function checkMixFirst(
  lr: number,
  problem: ProblemFacts,
  values: MixingValues,
  around: Surroundings,
): readonly Finding[] {
  const { graph } = around;
  const mode = fastestMode(problem);
  if (mode === null || !hasExactGradients(around) || !graph || graph.isOneWay || graph.nNodes > MAX_NODES_DECOMPOSED)
    return [];
  const bound = (1 + smallestEigenvalueOn(graph, values)) / mode;
  return checkStep(lr, bound, '(1 + the smallest eigenvalue of the averaging matrix) / a', mode);
}
