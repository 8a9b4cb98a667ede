/** Continuized Nesterov and gossip: the paper's claims and our results. */
import { estimate, exact, link, logOf, meanOf, ratio } from '../format.ts';
import { confirmedBy, type Paper } from '../paper.ts';

export const continuizedNesterov: Paper = {
  method: 'Continuized Nesterov and gossip',
  example: 'continuized-nesterov',
  venue: 'NeurIPS 2021',
  purpose: 'asynchronous acceleration',
  templates: ['continuized'],
  rule: { source: 'independent programs', detail: 'the bounds and the multiplicative regime are recalled or derived' },
  quoted: { acceleration: ['loss', 'needed'], 'gossip-on-topologies:courses': ['relativeError'] },
  figure: { experiment: 'acceleration', chart: 1 },
  setting: `A quadratic in 20 dimensions; 15 to 60 seeds. ${link('A ring of 32 workers', 'gossip-on-topologies')}; 8 seeds.`,
  claims(at) {
    const nesterov = 'nesterov(lr: 1, momentum: 0.8679)';
    const needed = (rule: string): readonly number[] => at('acceleration', 'needed', { rule });
    const speedup = (rule: string): string => (meanOf(needed('sgd(lr: 1)')) / meanOf(needed(rule))).toFixed(1);
    const loss = (rule: string): readonly number[] => logOf(at('acceleration', 'loss', { rule }));
    const error = (method: string): string =>
      estimate(logOf(at('gossip-on-topologies:courses', 'relativeError', { method })), 1);
    return [
      {
        claim: 'Exactly computed steps at random times accelerate gradient descent.',
        isMain: true,
        source: 'abstract',
        paper: 'theorem',
        ours: `${ratio(needed('sgd(lr: 1)'), needed('continuizedNesterov'), 1)} times fewer gradients; Nesterov's method: ${speedup(nesterov)}`,
        experiments: ['acceleration'],
        verdict: confirmedBy('speedupOverGradientDescent > 3 where rule == continuizedNesterov'),
      },
      {
        claim: "They reach Nesterov's rates.",
        source: 'abstract',
        paper: 'theorem',
        ours: `log10 of the final loss: ${estimate(loss('continuizedNesterov'), 1)}; Nesterov ${exact(loss(nesterov), 1)}, gradient descent ${exact(loss('sgd(lr: 1)'), 1)}`,
        experiments: ['acceleration', 'guarantees'],
        verdict: confirmedBy('median(loss) < 1e-12 where rule == continuizedNesterov', 'scaled < bound'),
      },
      {
        claim: 'This extends to additive and multiplicative noise.',
        source: 'abstract',
        paper: 'theorem',
        ours: 'the means stay below a recalled and a derived bound',
        experiments: ['noise', 'multiplicative'],
        verdict: confirmedBy(
          'loss < noiseFloor',
          'scaled < 3.764 ^ 2 where rule == continuizedNesterov(regime: multiplicativeNoise)',
        ),
      },
      {
        claim: 'They accelerate asynchronous gossip.',
        source: 'abstract',
        paper: 'theorem',
        ours: `log10 of the error: ${error('continuizedGossip')} against ${error('randomizedGossip')}`,
        experiments: ['gossip-on-topologies:courses'],
        verdict: confirmedBy(
          'relativeError[method: continuizedGossip] < 1e-3 * relativeError[method: randomizedGossip]',
        ),
      },
    ];
  },
  limits: [
    'In the convex regime, our step of z uses the time of the current jump, and RHGD the previous one. Which one the paper prints is not verified.',
    'All methods have the step size 1 / L, as in an independent program. With its best step size, gradient descent needs about half as many gradients.',
    "The gossip experiments have 16 to 80 workers; large networks are not tested. Beyond 512, you must supply the graph's spectral constants.",
  ],
  checks:
    'NumPy needs exactly as many gradients with both baselines, and agrees with the continuized method within 3 % (2.2 standard errors). With the same event times, QiangFu09/RHGD gives the same strongly convex losses within 2e-15, and the constants and mixing of AdelNabli/ACiD give the same gossip errors within 2e-10.',
};
