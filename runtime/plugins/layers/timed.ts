/** A layer with measured times. */
import { defineLayer } from '../../api/workload.ts';

export const timed = defineLayer({
  name: 'timed',
  summary: 'A layer with known times, for example from a profile.',
  doc: `A layer with a known number of parameters and known times of its two passes in one step of a rank, independent of the accelerator. Use a
list of these for a network that you have profiled: parameters, forward and backward time of each layer, in the order of the forward
pass.

**Validated** against the formula for a step with given times.`,
  params: {
    parameters: { kind: 'count', doc: 'Number of parameters of the layer.', suggestions: ['1_000_000'] },
    forward: { kind: 'time', doc: 'Time of the forward pass in one step.', suggestions: ['1 ms'] },
    backward: {
      kind: 'time',
      doc: 'Time of the backward pass in one step, until the gradient can be sent.',
      suggestions: ['2 ms'],
    },
  },
  examples: ['timed(1_000_000, forward: 1 ms, backward: 2 ms)'],
  build: ({ parameters, forward, backward }) => ({
    parameters,
    forward: [],
    backward: [],
    measured: { forward, backward },
  }),
});
