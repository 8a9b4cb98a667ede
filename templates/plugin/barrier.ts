/** The barrier `myKind`, a plugin for Syncline. */
import { defineBarrier, definePlugin } from 'syncline/plugin';

export const myKind = defineBarrier({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'A step waits for half of the workers.',
  doc: `A step uses the first half of the gradients and drops the others; then all workers start at the new iterate. Stragglers do not delay a step if
they are fewer than half of the workers.

**Validated** TODO: compare with a known time of a step.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  // TODO: the workers that a step waits for. `Barrier` describes the possible values.
  rule: (_values, nWorkers) => ({ waitsFor: 'first', count: Math.ceil(nWorkers / 2) }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
