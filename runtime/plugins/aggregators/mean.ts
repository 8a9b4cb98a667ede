/**
 * The mean of the gradients, as in standard data-parallel training. A single corrupted worker can change it
 * arbitrarily.
 */
import { defineAggregator } from '../../api/team.ts';
import { meanOfColumns } from '../../training/index.ts';

export const mean = defineAggregator({
  name: 'mean',
  summary: 'The mean of the gradients. Tolerates no corrupted worker.',
  doc: `\`(g1 + .. + gn) / n\`: this is the gradient of a batch that is n times as large.

**Breakdown point** 0: one worker that sends \`n c\` moves the mean by c, for any c.

**Cost** n d operations. As an all-reduce, on p links in a ring, \`2 (n - 1) (L + S / (n B))\`.

**Validated** against the definition; with one worker it is the gradient itself.`,
  cites: [
    {
      authors: 'P. J. Huber',
      title: 'Robust Statistics',
      venue: 'Wiley',
      year: 1981,
    },
  ],
  examples: ['mean'],
  addsUp: true,
  breakdown: () => 0,
  onDevice: 'build',
  build: (_values, { nWorkers, dimension }) => ({
    state: {},
    combine: (rows, out) => meanOfColumns(rows, nWorkers, out),
    flops: () => nWorkers * dimension,
  }),
});
