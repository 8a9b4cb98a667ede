/**
 * Gradients of asynchronous workers, one at a time. Each is computed at the iterate that the worker had when it began; the clock determines
 * the next one. The optimizer sees one gradient per step, as in a synchronous run.
 */

import type { Clock } from '../../../api/clock.ts';
import { newVector } from '../../../api/device/vectors.ts';
import type { GradientSource, State } from '../../../api/method.ts';
import type { Relabel } from '../../../api/oracles.ts';
import type { Problem } from '../../../api/problem.ts';
import type { RandomStream } from '../../../api/random.ts';
import { expectOf } from '../expected-gradients.ts';
import { rowViews, type Streams } from './plain-source.ts';

export interface ServedParts {
  readonly nWorkers: number;
  readonly clock: Clock;
  /** Replaces the gradient of a worker by what arrives after compression and attacks. */
  readonly send: (worker: number, gradient: Float64Array) => void;
  /** The labels of a corrupted worker. These are the first workers. */
  readonly relabelOf: (worker: number) => Relabel | undefined;
  /** State of the compressors and the attack. */
  readonly state: State;
}

export function servedSource(
  problem: Problem,
  { nWorkers, clock, send, relabelOf, state }: ServedParts,
  stream: Streams,
): GradientSource {
  const { dimension } = problem;
  /** The iterate that each worker uses. */
  const begun = newVector(nWorkers * dimension);
  const rows = rowViews(dimension)(begun);
  const samples: RandomStream[] = [];
  /** The number of workers that begin at the current iterate, followed by their indices. Initially all. */
  const begins = Float64Array.from({ length: nWorkers + 1 }, (_, i) => (i === 0 ? nWorkers : i - 1));

  // Changed labels are known to this thread only.
  const expect = relabelOf(0) ? undefined : expectOf(problem.gradient);
  function streamOf(worker: number): RandomStream {
    samples[worker] ??= stream('sample', worker);
    return samples[worker];
  }
  const origin = { sender: 0, staleness: 0, computedAt: rows[0] };
  function next(x: Float64Array, out: Float64Array): void {
    for (let i = 1; i <= begins[0]; i++) rows[begins[i]].set(x);
    expect?.(begins.subarray(1, begins[0] + 1), (worker) => rows[worker], streamOf);
    const { worker, beginning, staleness } = clock.serve();
    origin.sender = worker;
    origin.staleness = staleness;
    origin.computedAt = rows[worker];
    begins[0] = beginning.length;
    begins.set(beginning, 1);
    problem.gradient(rows[worker], out, streamOf(worker), worker, relabelOf(worker));
    send(worker, out);
  }
  const refuse = (): never => {
    throw new Error('expected a method that takes one gradient at a time, as asynchronous workers send them');
  };
  return {
    state: { begun, begins, ...state },
    combined: next,
    each: refuse,
    // For local steps, whose time the method reports with `Clock.serve`.
    own: (worker, x, out) => problem.gradient(x, out, streamOf(worker), worker, relabelOf(worker)),
    origin: () => origin,
    seconds: () => null,
  };
}
