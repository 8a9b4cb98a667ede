/** DADAM^3, min-max over a network: the paper's claims and our results. */
import { estimate, exact, link } from '../format.ts';
import { confirmedBy, type Paper } from '../paper.ts';

export const dadam3: Paper = {
  method: 'DADAM^3, min-max over a network',
  example: 'dadam3',
  venue: 'Signal Processing 2021',
  purpose: 'games and GANs',
  templates: ['dadam3'],
  rule: { source: 'reconstruction', detail: 'it averages twice, where programs of its presumed parts average once' },
  quoted: {
    minty: ['steps'],
    mintyRate: ['curveArea', 'tailMean', 'exponent', 'ofFloor'],
    'papers/gan:ring': ['distance'],
  },
  figure: { experiment: 'minty' },
  setting: `The game log(1 + u²) + u v - log(1 + v²), which satisfies the Minty condition and is not convex-concave, on a ring of 8 workers. ${link('A GAN on two digits', 'papers/gan')} of 7 x 7 pixels, 4 workers, equally tuned learning rates; 15 seeds.`,
  claims(at) {
    const distance = (rule: string): readonly number[] => at('papers/gan:ring', 'distance', { rule });
    const lead = distance('largeRival').map((value, seed) => value - distance('DADAM3')[seed]);
    const steps = (method: string): string => estimate(at('minty', 'steps', { method }), 0);
    return [
      {
        claim: 'It finds a first-order Nash equilibrium under the Minty condition.',
        isMain: true,
        source: 'abstract',
        paper: 'theorem',
        ours: `gradient norm 0.05 after ${steps('DADAM^3')} steps; equally tuned optimistic gradients: ${steps('DOSG')}`,
        experiments: ['minty', 'mintyTuning'],
        verdict: confirmedBy('steps < 100'),
      },
      {
        claim: 'The mean gradient norm falls as a power of the steps, with proportional batches.',
        source: 'abstract',
        paper: 'a non-asymptotic rate; from its recalled form, we derive an exponent of -0.5 or lower',
        ours: `${exact(at('mintyRate', 'exponent'), 2)}; its noise floor: ${exact(at('mintyRate', 'ofFloor'), 2)}`,
        experiments: ['mintyRate'],
        verdict: confirmedBy('exponent <= -0.45', 'abs(ofFloor + 0.5) < 0.075'),
      },
      {
        claim: 'It converges if all workers have the same game.',
        source: 'control',
        ours: 'distance below 1e-8',
        experiments: ['alike'],
        verdict: confirmedBy('distance < 1e-8'),
      },
      {
        claim: 'It trains GANs better than decentralized optimistic gradients (DOSG).',
        source: 'abstract',
        paper: 'experiments',
        ours: `energy distance ${estimate(distance('DADAM3'), 2)}, lower by ${estimate(lead, 2)}; Adam: ${estimate(distance('adaptive'), 2)}; SGD: ${estimate(distance('large'), 2)}`,
        experiments: ['papers/gan:ring'],
        verdict: confirmedBy(
          'distance[rule: DADAM3] < distance significantly where rule == smallRival or rule == largeRival',
        ),
      },
    ];
  },
  limits: [
    `It has no lead over tuned Adam or SGD, or over DOSG on the small GAN and on ${link('a game with a rare large gradient', 'papers/game')}.`,
    "Only the paper's abstract was available. Our DADAM^3 and our variant of DOSG average twice per step, and so send twice the bytes of the DPOSG in RPI-OPT/VRLM. With one exchange, the Minty game takes 26.8 steps instead of 26.0; the GAN was not repeated.",
    'Images have no inception score or FID.',
    "The rate is recalled, and was not compared with the paper's text. Workers with different games keep a bias (`bias`).",
  ],
  checks:
    '`test/torch/papers/check_dadam3.py` repeats the Minty game in NumPy; steps and gradient norms agree within four standard errors.',
};
