/** The aggregator `myKind`, a plugin for Syncline. */
import { defineAggregator, definePlugin } from 'syncline/plugin';

export const myKind = defineAggregator({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'The mean of all gradients.',
  doc: `Each coordinate is the mean over the workers. A single corrupted worker can change it arbitrarily: the breakdown point is 0.

**Validated** TODO: compare with gradients whose result is known.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  /** The rule tolerates a share of corrupted workers below this value. */
  breakdown: () => 0,
  requires: (_values, _nWorkers) => [],
  // TODO: combine the gradients in `rows`, one worker after the other, into one.
  build: (_values, { nWorkers, dimension }) => ({
    state: {},
    combine(rows, out) {
      out.fill(0);
      for (let i = 0; i < nWorkers * dimension; i++) out[i % dimension] += rows[i] / nWorkers;
    },
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
