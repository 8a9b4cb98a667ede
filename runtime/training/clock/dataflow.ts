/**
 * What the values of a body wait for: messages that are still on their way under `schedule dataflow`, and means that a
 * worker has not received because it did not send. A worker waits, or downloads, when it computes with such a value.
 */
import type { Dataflow, Dependency, MissedMean } from '../../api/sending.ts';
import type { ChannelParts } from './channels.ts';
import { createReservations, type Reservations } from './reservations.ts';

export const AVAILABLE: Dependency = { at: 0, sending: 0, missed: [] };

/** The dependency of a value that is computed from two others. */
export function joined(a: Dependency, b: Dependency): Dependency {
  if (a === b || b === AVAILABLE) return a;
  if (a === AVAILABLE) return b;
  const last = b.at > a.at ? b : a;
  const missed = latestOfEachCall(a.missed, b.missed);
  if (missed === b.missed && b.at === last.at && b.sending === last.sending) return b;
  return missed === last.missed ? last : { at: last.at, sending: last.sending, missed };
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
  readonly reservations: Reservations;
  newCall(): MissedMean['call'];
  /** Ticks, the time from which a worker can send the arguments of the current call. */
  readyAt(worker: number): number;
  /** The workers download the means that they have missed: those on which their `values` depend. */
  download(workers: readonly number[]): void;
  /** The workers wait until the arguments of the current call exist. */
  wait(workers: readonly number[]): void;
}

export function createDataflow({ ledger, deferred, journal, delay }: ChannelParts, overlaps: boolean): RunDataflow {
  const { now } = ledger;
  const values = Array.from(now, () => AVAILABLE);
  const reservations = createReservations(delay);
  /** Ticks, when each worker began the step. No call of the step starts earlier. */
  const begun = new Float64Array(now.length);
  let nCalls = 0;

  function download(workers: readonly number[]): void {
    const needs = new Map<MissedMean['call'], Map<number, MissedMean>>();
    for (const worker of workers) {
      for (const mean of values[worker].missed) {
        if (mean.call.downloaded[worker] >= mean.round) continue;
        mean.call.downloaded[worker] = mean.round;
        // A restart includes loading the current model.
        if (deferred && deferred.downUntil[worker] > now[worker]) continue;
        needs.set(mean.call, (needs.get(mean.call) ?? new Map()).set(worker, mean));
      }
    }
    if (needs.size > 0) deferred?.settle();
    for (const [, means] of [...needs].sort(([a], [b]) => a.order - b.order)) downloadTogether(means);
  }

  /** The senders of a mean take turns in serving it. Each of several parameter servers has its share. */
  function downloadTogether(means: ReadonlyMap<number, MissedMean>): void {
    const [first] = means.values();
    const { servers } = first;
    const pairs = [...means].flatMap(([to, { senders }], k) =>
      (servers ?? [senders[k % senders.length]]).flatMap((from) => (from === to ? [] : [[from, to] as const])),
    );
    const size = first.size / (servers?.length ?? 1);
    const transfers = first.transfers(pairs, size);
    const flights = reservations.transfers(transfers, ({ to }) => {
      const { at, isDelayed } = means.get(to) as MissedMean;
      return Math.max(at, isDelayed ? 0 : overlaps ? begun[to] : now[to]);
    });
    journal?.addFlights(flights, false);
    ledger.receiveLast(flights, 'download');
    ledger.send(size * transfers.length);
    if (ledger.onSent) for (const { from } of transfers) ledger.onSent(from, size);
  }

  function wait(workers: readonly number[]): void {
    for (const worker of workers) {
      const { at, sending } = values[worker];
      if (at <= now[worker]) continue;
      ledger.communicate(0, Math.min(at - now[worker], sending));
      now[worker] = at;
    }
  }

  return {
    overlaps,
    reservations,
    values,
    newCall: () => ({ order: nCalls++, downloaded: new Float64Array(now.length) }),
    readyAt: (worker) =>
      Math.max(overlaps ? Math.max(begun[worker], values[worker].at) : now[worker], deferred?.downUntil[worker] ?? 0),
    download,
    wait,
    use(workers) {
      download(workers);
      wait(workers);
    },
    computed(workers) {
      if (!overlaps) return;
      deferred?.settle();
      for (const worker of workers) values[worker] = { at: now[worker], sending: 0, missed: values[worker].missed };
    },
    beginStep: () => begun.set(now),
    endStep(iterates) {
      if (overlaps) ledger.expect(iterates);
    },
  };
}
