/**
 * The state of accelerated gossip in continuous time, in which each worker has an iterate x and a second vector z. While
 * a worker waits, their mean is constant, and half their difference decays. Both are stored with the time of their values.
 */
import type { State } from '../../../api/method.ts';
import { arenaOf, integersIn, residentArrays } from '../../../base/vector/resident.ts';
import { type Activations, EVENTS_AHEAD } from './edge-clock.ts';
import { expNearZero } from './exp-near-zero.ts';

/** For fewer events, copying them for the kernels takes longer than it saves. Both paths give the same bits. */
const MIN_EVENTS = 16;

export interface AcceleratedGossip {
  /** One row per worker, at the time of its last event. */
  readonly x: Float64Array;
  readonly state: State;
  /** Averages the two workers of each event. */
  average(events: Activations): void;
  /** Updates `x` to this time. */
  present(time: number): void;
}

/** `decay` is the negative exponent per unit of time. In an event, z moves by `gain` times the difference of the iterates. */
export function createAcceleratedGossip(
  start: Float64Array,
  dimension: number,
  { decay, gain }: { readonly decay: number; readonly gain: number },
): AcceleratedGossip {
  const nWorkers = start.length / dimension;
  const { x, middle, half, last, factors, eventTimes, eventWorkers } = residentArrays({
    x: start.length,
    middle: start.length,
    half: start.length,
    last: nWorkers,
    // Per event: the remaining fraction of the half difference, for both workers.
    factors: 2 * EVENTS_AHEAD,
    eventTimes: EVENTS_AHEAD,
    eventWorkers: EVENTS_AHEAD,
  });
  x.set(start);
  middle.set(start);
  const kernels = arenaOf(x)?.kernels;
  const pairs = integersIn(eventWorkers, 2 * EVENTS_AHEAD);
  const toMiddle = (0.5 + gain) / 2;
  const toHalf = (0.5 - gain) / 2;

  function decayPlain({ times, workers, from, to }: Activations): void {
    for (let at = 2 * from; at < 2 * to; at++) {
      factors[at] = expNearZero(decay * (times[at >> 1] - last[workers[at]]));
      last[workers[at]] = times[at >> 1];
    }
  }
  function averagePlain({ workers, from, to }: Activations): void {
    for (let at = 2 * from; at < 2 * to; at += 2) {
      const end = (workers[at] + 1) * dimension;
      for (let v = end - dimension, w = workers[at + 1] * dimension; v < end; v++, w++) {
        const halfV = half[v] * factors[at];
        const halfW = half[w] * factors[at + 1];
        const difference = middle[v] + halfV - middle[w] - halfW;
        middle[v] -= toMiddle * difference;
        middle[w] += toMiddle * difference;
        half[v] = halfV - toHalf * difference;
        half[w] = halfW + toHalf * difference;
        x[v] = middle[v] + half[v];
        x[w] = middle[w] + half[w];
      }
    }
  }
  return {
    x,
    state: { x, middle, half, last },
    average(events) {
      const n = events.to - events.from;
      if (!kernels || n < MIN_EVENTS) {
        decayPlain(events);
        averagePlain(events);
        return;
      }
      eventTimes.set(events.times);
      pairs.set(events.workers);
      const times = eventTimes.byteOffset + 8 * events.from;
      const workers = pairs.byteOffset + 8 * events.from;
      if (kernels.decayFactors(times, workers, last.byteOffset, decay, factors.byteOffset, n)) {
        for (let at = 0; at < 2 * n; at++) if (factors[at] <= 0) factors[at] = Math.exp(factors[at]);
      }
      kernels.averagePairs(
        workers,
        factors.byteOffset,
        n,
        x.byteOffset,
        middle.byteOffset,
        half.byteOffset,
        dimension,
        toMiddle,
        toHalf,
      );
    },
    present(time) {
      for (let worker = 0; worker < nWorkers; worker++) {
        const factor = Math.exp(decay * (time - last[worker]));
        const end = (worker + 1) * dimension;
        for (let i = worker * dimension; i < end; i++) x[i] = middle[i] + half[i] * factor;
      }
    },
  };
}
