/** The workers `myKind`, a plugin for Syncline. */
import { definePlugin, defineWorkers } from 'syncline/plugin';

export const myKind = defineWorkers({
  name: 'myKind',
  // TODO: a summary in one line, and a detailed description.
  summary: 'One worker that computes every gradient.',
  doc: `It draws a new sample for each step, so a run equals one without workers. Use it as a baseline for runs with more workers.

**Validated** TODO: compare with a run whose result is known.`,
  cites: [
    // TODO: the publication that describes it.
    { authors: 'A. Author', title: 'A title', venue: 'A venue', year: 2024 },
  ],
  examples: ['myKind'],
  facts: () => ({ nWorkers: 1, nCorrupted: 0, needsLabels: false, isPlain: true }),
  // TODO: `combined` writes the gradient for a step, `each` all workers' gradients, `own` one worker's gradient.
  // `seconds` is the compute time so far, or null.
  build: (_values, problem, _layers, stream) => {
    const random = stream('samples');
    const own = (_worker: number, x: Float64Array, out: Float64Array) => problem.gradient(x, out, random);
    return {
      state: {},
      combined: (x, out) => own(0, x, out),
      each: (x, rows) => own(0, x, rows),
      own,
      seconds: () => null,
    };
  },
});

export default definePlugin({ apiVersion: 1, kinds: [myKind] });
