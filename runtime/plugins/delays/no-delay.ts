/** No delays. */
import { defineDelay } from '../../api/team.ts';

export const noDelay = defineDelay({
  name: 'noDelay',
  summary: 'No delay: gradients are computed at the newest iterate. The default of `workers`.',
  doc: `The gradient of step k is computed at \`x[k]\`, as in synchronous training, where all workers wait for the slowest one. This is the
default of \`workers\`; name it in a sweep over delays to include a run without delay.

**Validated** a run with it equals a run without a \`delay\`.`,
  examples: ['noDelay'],
  mean: () => 0,
  bound: () => 0,
  build: () => () => 0,
});
