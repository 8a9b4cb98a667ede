/** No overlap: one all-reduce after the backward pass. */
import { defineOverlap } from '../../api/workload.ts';

export const none = defineOverlap({
  name: 'none',
  isDefault: true,
  summary: 'One all-reduce of all gradients after the backward pass.',
  doc: `A single message contains all gradients and is sent after the last one is ready. Nothing overlaps: the whole all-reduce time is exposed.

**Step time** \`computing + T(S)\`, with T(S) the time of an all-reduce of all S bytes.

**Validated** against this formula.`,
  examples: ['none'],
  messages: (gradients) => {
    const size = gradients.reduce((sum, gradient) => sum + gradient.size, 0);
    return size > 0 ? [{ size, ready: Math.max(...gradients.map(({ ready }) => ready)) }] : [];
  },
});
