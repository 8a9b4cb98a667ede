/**
 * Random values that are equal in the k-th evaluation of the loss on every worker. The count k is a part of the worker's
 * stream, so that restoring the stream repeats the shared values together with the batch.
 */
import type { RandomStream } from '../../api/random.ts';
import { createTrackedStream, type DerivedSeed } from './random-stream.ts';

interface Sharing extends DerivedSeed {
  readonly repeat?: number;
  /** Separates the values of measurements from the values of the training. */
  readonly purpose?: string;
  /** Number of workers that take turns on this stream. */
  readonly nTurns?: number;
}

export function withSharedDraws(stream: RandomStream, sharing: Sharing): RandomStream {
  const { seed, usage, repeat = 0, purpose = 'sample', nTurns = 1 } = sharing;
  let count = 0;
  return {
    ...stream,
    nextShared() {
      const draw = Math.floor(count++ / nTurns);
      return (place) => createTrackedStream(seed, repeat, `shared ${purpose} ${draw} ${place}`, usage);
    },
    save: () => [count, ...stream.save()],
    resume(saved) {
      count = saved[0];
      stream.resume(saved.slice(1));
    },
  };
}
