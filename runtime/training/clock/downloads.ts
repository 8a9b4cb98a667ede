/** In a body, a worker that has not sent to a mean downloads it when it first needs it. Times are in ticks. */
import type { Dependency, MissedMean } from '../../api/sending.ts';
import type { Path } from '../../api/traffic.ts';
import type { ChannelParts } from './channels.ts';
import { arrivalOf, arriving, type Flight, lastArrivalOf } from './links/transport.ts';

export interface Downloads {
  /** The workers download the means on which their `values` depend, and wait for them. */
  fetch(workers: readonly number[]): void;
  /** Returns for how long a worker has waited for downloads since the previous call; infinite if one never arrives. */
  takeWait(worker: number): number;
  /** Stops the downloads of a worker that have not arrived at `time`. */
  cancel(worker: number, time: number): void;
}

interface Download {
  /** The `round` of its mean, and of the download before it. */
  round: number;
  readonly previous: number;
  /** One from each server. */
  flights: Flight[];
  waited: number;
}

const ONLY_IN_BODIES =
  'workers that did not send to a mean download it before they use it; these downloads are timed only in a written optimizer, not with `participation` of a built-in one';

/** `askedAt`: by worker, when it asks for a mean that is not delayed. */
export function createDownloads(parts: ChannelParts, values: readonly Dependency[], askedAt: Float64Array): Downloads {
  const { ledger, transport, deferred, journal, notes } = parts;
  const { now } = ledger;
  /** By worker and call. */
  const latest = Array.from(now, (): Download[] => []);
  const waits = new Float64Array(now.length);

  /** The senders of a mean take turns in serving it. Each of several parameter servers has its share. */
  function fetchTogether(means: ReadonlyMap<number, MissedMean>): void {
    const [first] = means.values();
    const { call, servers } = first;
    const paths: Path[] = [];
    const starts: number[] = [];
    let turn = 0;
    for (const [to, { senders, at, isDelayed }] of means) {
      for (const from of servers ?? [senders[turn++ % senders.length]]) {
        if (from === to) continue;
        paths.push(first.paths(from, to));
        starts.push(isDelayed ? at : Math.max(at, askedAt[to]));
      }
    }
    if (paths.length === 0) return;
    const size = first.size / (servers?.length ?? 1);
    const flights = transport.send(paths, size, starts);
    const finite = first.isCancellable ? flights.filter(({ duration }) => duration < Infinity) : arriving(flights);
    for (const flight of flights) latest[flight.path.to][call].flights.push(flight);
    for (const to of means.keys()) {
      const download = latest[to][call];
      download.waited = Math.max(0, lastArrivalOf(download.flights) - now[to]);
      waits[to] += download.waited;
    }
    notes.add(ONLY_IN_BODIES);
    ledger.record(flights, 'download', true);
    journal?.addFlights(finite, size, false);
    ledger.receiveLast(finite, 'download');
  }

  /** A deadline may have ended the first wait for it. */
  function waitAgain(worker: number, { flights }: Download): void {
    const arrival = lastArrivalOf(flights);
    if (arrival > now[worker] && arrival < Infinity) now[worker] = arrival;
  }

  return {
    fetch(workers) {
      const needs: Map<number, MissedMean>[] = [];
      for (const worker of workers) {
        for (const mean of values[worker].missed) {
          const { call, round } = mean;
          const before: Download | undefined = latest[worker][call];
          if (before && before.round >= round) {
            waitAgain(worker, before);
            continue;
          }
          latest[worker][call] = { round, previous: before?.round ?? 0, flights: [], waited: 0 };
          // A restart includes loading the current model.
          if (deferred && deferred.downUntil[worker] > now[worker]) continue;
          needs[call] ??= new Map();
          needs[call].set(worker, mean);
        }
      }
      if (needs.length > 0) deferred?.settle();
      for (const means of needs) if (means) fetchTogether(means);
    },
    takeWait(worker) {
      const wait = waits[worker];
      waits[worker] = 0;
      return wait;
    },
    cancel(worker, time) {
      for (const download of latest[worker]) {
        if (!download || lastArrivalOf(download.flights) <= time) continue;
        const { flights, waited, previous } = download;
        const last = flights.reduce((a, b) => (arrivalOf(b) > arrivalOf(a) ? b : a));
        const saved = Math.min(last.duration, waited, arrivalOf(last) - time);
        if (saved < Infinity) ledger.communicate(-saved, -saved);
        ledger.send(-transport.cancel(flights, time));
        download.round = previous;
        download.flights = [];
      }
    },
  };
}
