/** The step size decreases along half a cosine, after an optional warm-up. */
import { defineSchedule } from '../../api/team.ts';
import { checkDecayLength, checkWarmUpLength } from './check-length.ts';
import { checkWarmUp, DECAY_PARAMS, requireSteps, unusedWarmUp, withWarmUp } from './warm-up-params.ts';

export const cosine = defineSchedule({
  name: 'cosine',
  summary: 'Cosine decay to a given fraction of the learning rate, after an optional linear warm-up.',
  doc: `The schedule gives a factor for the learning rate. After the warm-up, the factor falls from 1 to \`end\`. It reaches \`end\` at step \`steps\`, and then stays there. The decay follows
\`end + (1 - end) (1 + cos(pi t)) / 2\`, where t goes from 0 to 1.

During the warm-up, the factor of step k, counted from 0, is \`(k + 1) / warmup\`. With \`firstStep: zero\`, it is \`k / warmup\`.

**The same as** \`CosineAnnealingLR(T_max=steps)\` of PyTorch, after \`LinearLR(start_factor=1/warmup, total_iters=warmup-1)\`. With
\`firstStep: zero\` it is \`optax.warmup_cosine_decay_schedule\` and \`get_cosine_schedule_with_warmup\` of Hugging Face.

**Validated** against both libraries within 1e-9, and against the definition: 1 at the end of the warm-up, the mean of 1 and \`end\` in
the middle, \`end\` at the end.`,
  cites: [
    {
      authors: 'I. Loshchilov, F. Hutter',
      title: 'SGDR: Stochastic Gradient Descent with Warm Restarts',
      venue: 'ICLR',
      year: 2017,
    },
  ],
  params: DECAY_PARAMS,
  knownAs: ['CosineAnnealingLR (PyTorch)'],
  examples: ['cosine(steps: 1000)', 'cosine(steps: 100, end: 0.1, warmup: 10)'],
  calledElsewhere: ['get_cosine_schedule_with_warmup', 'cosine_decay_schedule'],
  check: checkWarmUp,
  unused: unusedWarmUp,
  checkLength: ({ steps, end, warmup }, usage) =>
    [...checkWarmUpLength('warmup', warmup, usage), ...checkDecayLength(steps, end, usage)].slice(0, 1),
  build: (values) => {
    const { steps, end, warmup } = values;
    const length = requireSteps(steps) - warmup;
    return withWarmUp(values, (step) => end + ((1 - end) * (1 + Math.cos(Math.PI * Math.min(1, step / length)))) / 2);
  },
});
