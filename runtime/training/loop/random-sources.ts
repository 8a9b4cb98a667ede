/** Records for what a training has drawn random numbers. */
import type { Pace } from '../../api/clock.ts';
import type { OptimizerFacts } from '../../api/method.ts';
import type { RandomSource } from '../../api/training.ts';
import type { StreamUsage } from '../../base/random/random-stream.ts';

export interface RandomSources {
  /** For the streams of the workers' `pace`. */
  readonly times: StreamUsage;
  /** For any other stream, whose name may end with a worker. */
  usageOf(name: string): StreamUsage;
  drawn(optimizer: OptimizerFacts, pace: Pace | undefined): readonly RandomSource[];
}

/** The streams that choose who takes part in a step. */
const EVENT_STREAMS = /\b(participants|neighbour|matching|sender)\b/;

export function createRandomSources(): RandomSources {
  const iterates = { isDrawn: false };
  const events = { isDrawn: false };
  const clock = { isDrawn: false };
  const times = { isDrawn: false };
  return {
    times,
    usageOf(name) {
      if (name === 'clock') return clock;
      return EVENT_STREAMS.test(name) ? events : iterates;
    },
    drawn({ hasFlowTime, meets }, pace) {
      // Methods in continuous time draw their events from `clock`, and bodies any number that their workers share.
      const hasEventClock = clock.isDrawn && (hasFlowTime || meets);
      // The iterations of an aggregator depend on its inputs.
      const hasTimedAggregations = iterates.isDrawn && Boolean(pace?.aggregationSpeed);
      return [
        ...(iterates.isDrawn || clock.isDrawn ? (['iterates'] as const) : []),
        ...(events.isDrawn || hasEventClock ? (['events'] as const) : []),
        ...(times.isDrawn || hasTimedAggregations ? (['times'] as const) : []),
      ];
    },
  };
}
