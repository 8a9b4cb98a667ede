/** Every step waits for all workers. */
import { defineBarrier } from '../../api/barrier.ts';

export const synchronous = defineBarrier({
  name: 'synchronous',
  summary: 'A step waits for all workers. The default of `workers`.',
  doc: `Every step uses the gradients of all workers, and takes as long as the slowest of them. No gradient is stale, and all workers have the
same parameters.

**Validated** a run with it equals a run without a \`barrier\`.`,
  knownAs: ['BSP'],
  examples: ['synchronous'],
  rule: (_values, nWorkers) => ({ waitsFor: 'first', count: nWorkers }),
});
