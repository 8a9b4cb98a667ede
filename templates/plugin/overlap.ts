/** The overlap `myKind`, a plugin for Syncline. */
import { defineOverlap, definePlugin } from 'syncline/plugin';

export const myKind = defineOverlap({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'All gradients in one message after the backward pass.',
  doc: `Communication does not overlap with computation, and the latency occurs once: suitable for small networks with many layers, and a baseline
for comparisons.

**Validated** TODO: compare with a workload whose messages are known.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: group the gradients into messages. Gradients are in the order in which they are ready, and all must be sent.
  messages: (gradients) =>
    gradients.length === 0
      ? []
      : [
          {
            size: gradients.reduce((sum, { size }) => sum + size, 0),
            ready: Math.max(...gradients.map(({ ready }) => ready)),
          },
        ],
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
