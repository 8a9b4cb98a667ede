/** Differences between a built-in optimizer and its text that several optimizers have. */
import type { WrittenDifference } from '../../../api/descriptor.ts';

export const NEEDS_SYNCHRONOUS_WORKERS: WrittenDifference = {
  in: 'support',
  settings: ['barrier', 'delay'],
  doc: 'The text computes its own gradients, so it needs workers with the default `barrier` and no `delay`.',
};

export const PASSES_ONE_GRADIENT: WrittenDifference = {
  in: 'weights',
  doc:
    'The text passes a finished gradient to the optimizer that it calls. In the built-in version, an optimizer such as ' +
    '`scheduleFree` chooses the point of that gradient.',
};

export const TIMES_DECOMPOSITIONS: WrittenDifference = {
  in: 'time',
  settings: ['accelerator', 'site'],
  doc:
    'On a known accelerator, the text is charged for the operations that it runs. The built-in version counts' +
    ' each decomposition as a fixed number of matmuls, and splits the matrices of a language model into ' +
    'blocks.',
};
