/**
 * What the values of a body wait for: messages that are still on their way under `schedule dataflow`, and means that a
 * worker has not received because it did not send. A worker waits, or downloads, when it computes with such a value.
 */
import type { Dataflow, Dependency, MissedMean } from '../../api/sending.ts';
import type { ChannelParts } from './channels.ts';
import { createDownloads, type Downloads } from './downloads.ts';
import { minOf } from './links/exchange-table.ts';
import { withoutQueue } from './queue-delays.ts';
import { toleranceAt } from './ticks.ts';

export const AVAILABLE: Dependency = { at: 0, sending: 0, missed: [] };

/** The dependency of a value that is computed from two others. */
export function joined(a: Dependency, b: Dependency): Dependency {
  if (a === b || b === AVAILABLE) return a;
  if (a === AVAILABLE) return b;
  const last = b.at > a.at ? b : a;
  const missed = latestOfEachCall(a.missed, b.missed);
  const queued = last.at - Math.max(withoutQueue(a), withoutQueue(b));
  if (queued < (last.queued ?? 0)) return { at: last.at, sending: last.sending, queued, missed };
  if (missed === b.missed && b.at === last.at && b.sending === last.sending && b.queued === last.queued) return b;
  return missed === last.missed ? last : { at: last.at, sending: last.sending, queued: last.queued, missed };
}

/** One download replaces all earlier means of the same call, as a client downloads the current model of its server. */
function latestOfEachCall(a: readonly MissedMean[], b: readonly MissedMean[]): readonly MissedMean[] {
  if (a === b || b.length === 0) return a;
  if (a.length === 0) return b;
  if (a.length === 1 && b.length === 1 && a[0].call === b[0].call) return b[0].round > a[0].round ? b : a;
  const latest = new Map(a.map((mean) => [mean.call, mean]));
  for (const mean of b) if (mean.round > (latest.get(mean.call)?.round ?? 0)) latest.set(mean.call, mean);
  return [...latest.values()];
}

/** The dataflow with additional functions for channels. */
export interface RunDataflow extends Dataflow {
  /** Whether calls that send do not block. */
  readonly overlaps: boolean;
  readonly downloads: Downloads;
  newCall(): MissedMean['call'];
  /** Ticks, the time from which a worker can send the arguments of the current call. */
  readyAt(worker: number): number;
  /** The same if collectives did not queue; see `QueueDelays`. */
  readyWithoutQueue(worker: number): number;
  /**
   * The workers are about to send the arguments of the current call: they download the means that they have missed. If
   * calls block, they also wait for messages that were still on their way when a deadline stopped them.
   */
  prepare(workers: readonly number[]): void;
  /** The workers wait until the arguments of the current call exist. */
  wait(workers: readonly number[]): void;
}

export function createDataflow(parts: ChannelParts, overlaps: boolean): RunDataflow {
  const { ledger, deferred, transport } = parts;
  const { now } = ledger;
  const values = Array.from(now, () => AVAILABLE);
  /** Ticks, when each worker began the step. No call of the step starts earlier. */
  const begun = new Float64Array(now.length);
  const delays = ledger.queueDelays.ticks;
  const delaysAtBegin = new Float64Array(now.length);
  const downloads = createDownloads(parts, values, overlaps ? begun : now);
  let nCalls = 0;
  if (overlaps) transport.occupancy.keepFrom(() => minOf(begun));

  function mustWait(worker: number): boolean {
    const { at } = values[worker];
    return at > now[worker] + (overlaps ? 0 : toleranceAt(at));
  }

  function wait(workers: readonly number[]): void {
    // A message keeps travelling while its receiver restarts.
    if (deferred && workers.some(mustWait)) deferred.settle();
    for (const worker of workers) {
      const { at, sending, queued = 0 } = values[worker];
      if (overlaps) ledger.queueDelays.wait(worker, at, queued);
      if (!mustWait(worker)) continue;
      ledger.expose(worker, at, Math.min(at - now[worker], sending));
      now[worker] = at;
    }
  }

  return {
    overlaps,
    downloads,
    values,
    newCall: () => nCalls++,
    readyAt: (worker) =>
      Math.max(overlaps ? Math.max(begun[worker], values[worker].at) : now[worker], deferred?.downUntil[worker] ?? 0),
    readyWithoutQueue: (worker) =>
      Math.max(
        overlaps
          ? Math.max(begun[worker] - delaysAtBegin[worker], withoutQueue(values[worker]))
          : now[worker] - delays[worker],
        (deferred?.downUntil[worker] ?? 0) - delays[worker],
      ),
    prepare(workers) {
      downloads.fetch(workers);
      if (!overlaps) wait(workers);
    },
    wait,
    use(workers) {
      downloads.fetch(workers);
      wait(workers);
    },
    computed(workers) {
      if (!overlaps) return;
      deferred?.settle();
      for (const worker of workers)
        values[worker] = { at: now[worker], sending: 0, queued: delays[worker], missed: values[worker].missed };
    },
    beginStep() {
      begun.set(now);
      delaysAtBegin.set(delays);
      ledger.log?.forgetUntil(minOf(begun));
    },
    endStep(iterates) {
      if (overlaps) ledger.expect(iterates);
    },
  };
}
