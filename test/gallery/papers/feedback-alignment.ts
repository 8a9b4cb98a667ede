/** Feedback alignment: the paper's claims and our results. */
import { estimate, link, percent } from '../format.ts';
import { confirmedBy, type Paper } from '../paper.ts';

export const feedbackAlignment: Paper = {
  method: 'Feedback alignment',
  example: 'feedback-alignment',
  venue: 'NeurIPS 2021',
  purpose: 'learning without backpropagation',
  templates: ['feedback-alignment'],
  rule: { source: "authors' program" },
  quoted: { alignment: ['alignment'], 'papers/feedback:alignment': ['testAccuracy', 'alignment'] },
  figure: { experiment: 'alignment' },
  setting: `Linear networks on 8 orthonormal samples; 4 seeds. ${link('1,000 hidden neurons', 'papers/feedback')} on 8,000 MNIST images of 14 x 14 pixels; 5 seeds.`,
  claims(at) {
    const linear = (decay: number): string => estimate(at('alignment', 'alignment', { decay, width: 1600 }), 2);
    const alignment = (rule: string): string => estimate(at('papers/feedback:alignment', 'alignment', { rule }), 2);
    const accuracy = (rule: string): string => percent(at('papers/feedback:alignment', 'testAccuracy', { rule }));
    return [
      {
        claim: 'The weights align only with regularization.',
        isMain: true,
        source: 'abstract',
        paper: 'theorem',
        ours: `cosine at width 1,600: ${linear(0.3)} with weight decay, ${linear(0)} without`,
        experiments: ['alignment'],
        verdict: confirmedBy('abs(alignment[decay: 0]) < 0.1 where width == 1_600', 'alignment[decay: 0.3] > 0.75'),
      },
      {
        claim: 'In wide two-layer networks, the error falls exponentially.',
        source: 'abstract',
        paper: 'theorem; from its recalled bound, we derive a factor of at most 0.998 per step',
        ours: 'below 0.995',
        experiments: ['rate'],
        verdict: confirmedBy(
          'errorFactor > 0.998 and errorFactor < 0.9985',
          'length[n: 40] / length[n: 1] < 0.995 ^ 39',
        ),
      },
      {
        claim: 'Networks learn and align on MNIST.',
        source: 'control',
        ours: `accuracy ${accuracy('randomFeedback')}, with backpropagation ${accuracy('backpropagation')}; cosine ${alignment('withDecay')} with decay, ${alignment('randomFeedback')} without`,
        experiments: ['papers/feedback:alignment'],
        verdict: confirmedBy(
          'testAccuracy > 0.8 significantly',
          'alignment < 0.2 significantly where rule == randomFeedback',
          'alignment > 0.35 significantly where rule == withDecay or rule == decayFirst',
        ),
      },
    ];
  },
  limits: [
    'The error bound is tested at widths 200 and 400, not several thousand. The theorems cover only one hidden layer.',
  ],
  checks: 'NumPy agrees with the figure within 0.02 with decay and 0.06 without (at most 2.6 standard errors).',
};
