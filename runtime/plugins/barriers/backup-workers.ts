/** A step uses the gradients that arrive first. */
import { defineBarrier } from '../../api/barrier.ts';

export const backupWorkers = defineBarrier({
  name: 'backupWorkers',
  summary: 'A step waits for all but the slowest few, whose gradients are dropped.',
  doc: `A step uses the first n - \`count\` gradients of n workers. The other workers stop, and start the next gradient at the new iterate with
all others. So a step has fewer samples, but no stale gradients. In the all-reduce, slow workers send zeros instead of their gradients, so that its
messages are the same. With \`parameterServer\`, the first gradients to arrive at the server count, and the other uploads are cancelled.

**Time** With compute times of the distribution \`exponential(m)\` a step takes \`m (H_n - H_count)\`, \`H_n = 1 + 1/2 + .. + 1/n\`: for 64
workers with 0, 1, 4 and 8 backup workers, this is 4.74, 3.74, 2.66 and 2.03 times m.

**Validated** against this formula.`,
  cites: [
    {
      authors: 'J. Chen, X. Pan, R. Monga, S. Bengio, R. Jozefowicz',
      title: 'Revisiting Distributed Synchronous SGD',
      venue: 'ICLR Workshop',
      year: 2016,
    },
  ],
  params: {
    count: {
      kind: 'count',
      doc: 'Number of workers that a step does not wait for, less than the number of workers.',
      suggestions: ['1', '4'],
    },
  },
  examples: ['backupWorkers(4)'],
  rule: ({ count }, nWorkers) => ({ waitsFor: 'first', count: nWorkers - count }),
});
