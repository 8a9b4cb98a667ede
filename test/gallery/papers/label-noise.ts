/** Label-noise SGD: the paper's claims and our results. */
import { estimate, exact, link, points } from '../format.ts';
import { confirmedBy, type Paper } from '../paper.ts';

export const labelNoise: Paper = {
  method: 'Label-noise SGD',
  example: 'label-noise',
  venue: 'NeurIPS 2021',
  purpose: 'finding flat minima',
  templates: ['label-noise'],
  rule: { source: 'reconstruction', detail: 'from the recalled update' },
  quoted: {
    flattest: ['sharpness'],
    covariance: ['tailMean', 'theory'],
    classification: ['ratio', 'decay'],
    'papers/noise:escape': ['gain'],
  },
  figure: { experiment: 'flattest' },
  setting: `Problems of two or three weights for the theorems. ${link('A ResNet of 78,000 weights', 'papers/noise')} on 1,000 Fashion-MNIST images; 5 seeds. Paper: ResNet-18 on CIFAR-10.`,
  claims(at) {
    const gain = (share: number): string => points(at('papers/noise:escape', 'gain', { share, n: 800 }));
    const ends = (column: string, format: typeof exact): string =>
      [-0.8, 0.4, 0.8].map((rho) => format(at('covariance', column, { rho }), 2)).join(', ');
    const drift = (flip: number): string => estimate(at('classification', 'ratio', { flip, isRandom: true }), 2);
    return [
      {
        claim: 'Label noise drives SGD to flat minima, at the predicted rate.',
        isMain: true,
        paper: 'theorem; we derive a lowest sharpness of 2',
        ours: `sharpness ${estimate(at('flattest', 'sharpness', { sigma: 0.3 }), 2)}`,
        experiments: ['flattest', 'largeSteps'],
        verdict: confirmedBy(
          'abs(mean(sharpness) - 2) < 0.05 and ci95(sharpness) < 0.05 where sigma == 0.3',
          'abs(mean(excess) / theory - 1) < 0.03',
        ),
      },
      {
        claim: 'Step size, noise and batch size set the strength.',
        paper: 'lr sigma^2 / B',
        ours: `drift within 3 % of the prediction`,
        experiments: ['batches'],
        verdict: confirmedBy('abs(mean(decay) / theory - 1) < 0.03'),
      },
      {
        claim: 'Large steps penalize large eigenvalues more.',
        paper: 'theorem; we derive up to 3.8 times the drift, at our steps',
        ours: `within 3 %`,
        experiments: ['largeSteps'],
        verdict: confirmedBy('abs(mean(excess) / theory - 1) < 0.03'),
      },
      {
        claim: 'This extends to momentum.',
        paper: 'theorem',
        ours: `within 4 %`,
        experiments: ['heavyBall'],
        verdict: confirmedBy('abs(mean(decay) / theory - 1) < 0.04'),
      },
      {
        claim: 'It extends to classification losses.',
        paper: 'theorem',
        ours: `${drift(0.1)} and ${drift(0.3)} times the predicted drift, with small and large steps; none with smoothed labels`,
        experiments: ['classification'],
        verdict: confirmedBy(
          'abs(mean(ratio) - 1) < 0.05 where isRandom',
          'abs(mean(ratio)) < 0.01 where not isRandom',
        ),
      },
      {
        claim: 'It extends to a general noise covariance.',
        paper: `theorem; we derive stationary points at ${ends('theory', exact)}, for our three correlations`,
        ours: `${ends('tailMean', estimate)}; the flattest minimum is at 0`,
        experiments: ['covariance'],
        verdict: confirmedBy('abs(mean(tailMean) - theory) < 0.05', 'abs(mean(tailMean)) > 0.2'),
      },
      {
        claim: 'It escapes a minimum that generalizes badly.',
        paper: 'figures',
        ours: `accuracy rises by ${gain(0.2)} percentage points; without noise, by ${gain(0)}`,
        experiments: ['papers/noise:escape'],
        verdict: confirmedBy('gain > 0.01 significantly where share == 20% and n > 1'),
      },
    ];
  },
  limits: [
    "The gain of the escape is small, and is not tested at the paper's size.",
    'The trace of the Hessian is computed only where it has a closed form.',
    "We derived the formulas for classification and correlated noise, and did not compare them with the paper's text.",
  ],
  checks:
    "`test/torch/papers/check_label_noise.py` derives the predictions for correlated noise and classification from a Lyapunov equation and from the regularizer's gradient. They equal the example's closed forms within 0.01 %.",
};
