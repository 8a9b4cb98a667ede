/** No worker waits: a parameter server applies each gradient when it arrives. */
import { defineBarrier } from '../../api/barrier.ts';

export const asynchronous = defineBarrier({
  name: 'asynchronous',
  summary: 'No worker waits: a server applies each gradient when it arrives.',
  doc: `A worker computes a gradient, sends it to the server, receives the newest iterate and starts the next gradient. A step uses one gradient
of one worker, computed at the iterate that the worker had. The delay of the gradients follows from the simulated times; the metric
\`staleness\` reports it.

**Staleness** n - 1 on average for n equal workers with any distribution of compute times, if messages take no time. With constant
times, every delay is n - 1; with exponential ones, delays have a geometric distribution.

**Is asynchrony momentum?** With geometric delays, the expected iterate follows momentum 1 - 1/n with step size lr / n (Mitliagkas et
al.). Liu et al. dispute that asynchrony acts as momentum. In their analysis of streaming PCA, momentum m makes each step \`1 / (1 - m)\`
times as effective and increases the error at the solution, while a moderate delay does neither. More momentum tolerates less delay:
\`examples/async-momentum-pca.syncline\` shows where the speedup over the number of workers ends.

**On a network** the server is defined by \`using parameterServer\`, and is a separate machine unless it is colocated. Earlier messages have priority on the server's link, and gradients wait if it is too slow. Workers send compressed gradients, and receive the whole model.

**Validated** against the mean staleness n - 1, its geometric distribution, and the equivalent momentum (averaged over many runs). With exponential times, throughput and response time match a closed queueing model.`,
  cites: [
    {
      authors: 'I. Mitliagkas, C. Zhang, S. Hadjis, C. Re',
      title: 'Asynchrony begets Momentum, with an Application to Deep Learning',
      venue: 'Allerton',
      year: 2016,
    },
    {
      authors: 'T. Liu, S. Li, J. Shi, E. Zhou, T. Zhao',
      title:
        'Towards Understanding Acceleration Tradeoff between Momentum and Asynchrony in Nonconvex Stochastic Optimization',
      venue: 'NeurIPS',
      year: 2018,
    },
    {
      authors: 'J. Dean, G. S. Corrado, R. Monga, K. Chen, M. Devin, Q. V. Le, M. Z. Mao, and others',
      title: 'Large Scale Distributed Deep Networks',
      venue: 'NeurIPS',
      year: 2012,
    },
  ],
  knownAs: ['ASP'],
  calledElsewhere: ['hogwild', 'downpour'],
  examples: ['asynchronous'],
  rule: () => ({ waitsFor: 'nobody', ahead: Number.POSITIVE_INFINITY }),
});
