/** Asynchronous momentum SGD: the paper's claims and our results. */
import { estimate, exact, link, range, ratio } from '../format.ts';
import { confirmedBy, type Paper } from '../paper.ts';

export const asyncMomentumPca: Paper = {
  method: 'Asynchronous momentum SGD',
  example: 'async-momentum-pca',
  venue: 'NeurIPS 2018',
  purpose: 'PCA with stale gradients',
  templates: ['async-pca'],
  rule: { source: 'paper', detail: 'as on its poster' },
  quoted: {
    speedup: ['arrival'],
    stepSize: ['steps'],
    threshold: ['delayBound'],
    equation: ['again'],
    saddle: ['late'],
    complexity: ['steps', 'predicted', 'exponent'],
    'papers/momentum:delays': ['score'],
  },
  figure: { experiment: 'speedup' },
  setting: `PCA in 4 dimensions; 5 to 400 seeds. ${link('A CNN of 28,000 weights', 'papers/momentum')} on 8,000 MNIST images; 5 seeds. Paper: a WideResNet on CIFAR-100.`,
  claims(at) {
    const loss = (late: number, mu: number): string => estimate(at('papers/momentum:delays', 'score', { late, mu }), 2);
    const speedup = (mu: number, n: number): string =>
      ratio(at('speedup', 'arrival', { mu, n: 1 }), at('speedup', 'arrival', { mu, n }));
    const largerSteps = ratio(at('stepSize', 'steps', { lr: 5e-4 }), at('stepSize', 'steps', { lr: 2e-3 }), 1);
    const limits = at('threshold', 'delayBound').map(Math.floor).join(', ');
    const spread = (mu: number): string => estimate(at('saddle', 'late', { mu }), 2);
    const exponent = (gap: number): string => exact(at('complexity', 'exponent', { gap }), 2);
    const hardest = (column: string): readonly number[] => at('complexity', column, { gap: 1, eps: 0.005 });
    return [
      {
        claim: 'At equal step sizes, the speedup is linear up to the tolerable delay.',
        isMain: true,
        source: 'poster',
        paper: 'n with n workers',
        ours: `${speedup(0.7, 100)} with 100 (momentum 0.7), ${speedup(0.9, 25)} with 25 (0.9); one worker gains ${largerSteps} from 4 times the step size`,
        experiments: ['speedup', 'stepSize'],
        verdict: confirmedBy('abs(speedup / n - 1) < 0.25 where n <= limit'),
      },
      {
        claim: 'The tolerable delay falls as momentum rises from 0.7 to 0.95.',
        source: 'poster',
        paper: 'theorem; as recalled, delays of about 120, 80, 60, 30, 10',
        ours: `${limits} without noise`,
        experiments: ['threshold', 'flip'],
        verdict: confirmedBy(
          'abs(delayBound - exact) < 1e-3',
          'growth < 1 where tau == 32',
          'growth > 1 where tau == 33',
        ),
      },
      {
        claim: 'The best momentum falls with the delay.',
        source: 'poster',
        paper: 'on CIFAR-100',
        ours: `CNN loss at 0.95 and 0.5: ${loss(0, 0.95)} and ${loss(0, 0.5)}; with a delay of 16: ${loss(16, 0.95)} and ${loss(16, 0.5)}`,
        experiments: ['papers/momentum:delays'],
        verdict: confirmedBy(
          'reached[mu: 0.95] < reached[mu: 0.5] significantly where late == 0',
          'reached[mu: 0.5] < reached[mu: 0.9] significantly where late == 16',
        ),
      },
      {
        claim: 'This extends to random delays.',
        source: 'poster',
        paper: 'a remark',
        ours: 'stable where the mean dynamics predict it',
        experiments: ['memoryless'],
        verdict: confirmedBy(
          'radialError[n: 20_000] < 1e-6 where margin > 1.03',
          'radialError[n: 20_000] > 1e-3 where margin < 0.97',
        ),
      },
      {
        claim: 'Small steps follow a differential equation.',
        source: 'poster',
        paper: 'theorem',
        ours: `half the step size divides the distance by ${range(at('equation', 'again'), 2)}`,
        experiments: ['equation'],
        verdict: confirmedBy('again > 1.85 and again < 2.1'),
      },
      {
        claim: 'Around the optimum, the iterate is an Ornstein-Uhlenbeck process.',
        source: 'poster',
        paper: 'theorem',
        ours: 'the variance agrees within 5 % plus the noise',
        experiments: ['diffusion'],
        verdict: confirmedBy('abs(error - limit) < 1.5 * ci95(error) + 0.05 * limit'),
      },
      {
        claim: 'The same process describes the escape from a saddle.',
        source: 'poster',
        paper: 'theorem',
        ours: `${spread(0.5)} (momentum 0.5) and ${spread(0.9)} (0.9) times the predicted variance`,
        experiments: ['saddle'],
        verdict: confirmedBy('abs(mean(late) - 1) < 1.5 * ci95(late) + 0.05'),
      },
      {
        claim: 'The steps to a target error follow the stated complexity.',
        source: 'poster',
        paper: `theorem; we derive ${exact(hardest('predicted'), 0)} steps for our hardest case, and an exponent of -0.75 per worker`,
        ours: `${estimate(hardest('steps'), 0)} steps; all six cases are within 20 %. The exponent, ${exponent(1)} and ${exponent(2)} for two eigengaps, is partly an input`,
        experiments: ['complexity'],
        verdict: confirmedBy('steps == predicted within 20%', 'abs(exponent + 0.75) < 0.15'),
      },
    ];
  },
  limits: [
    "Messages take no time, and twice as many workers are unstable. Near the stability limit, runs learn or fail by chance: with noise (`tradeOff`), seeds from 2000 on tolerate less than half of the limit at high momentum. The speedup of deep networks is not tested. The paper's delays are recalled, and were not checked against its text.",
    'The theorem is a limit: at four times our step size, the variance at the saddle is 5 to 9 % too low, and fails the same test (5 % plus the noise).',
    "`complexity` sets the step size and the delay as powers of the target error, which largely determines the exponent; the evidence is the number of steps. The exponent excludes a logarithmic factor. The complexity's exponent of the momentum is not tested.",
  ],
  checks: 'NumPy agrees with `saddle`, `complexity` and `stepSize` within 2 standard errors.',
};
