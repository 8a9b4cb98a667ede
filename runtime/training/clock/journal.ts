/**
 * The computations and messages since the last checkpoint, on a network that changes. After a rollback they are
 * replayed, because repeated work meets the network as it is then. All times are in ticks.
 */
import type { Flight, Ledger } from './ledger.ts';
import { ticksFrom } from './phases.ts';

/** A message or collective. It starts when all its senders are ready. */
export interface Entry {
  readonly senders: readonly number[];
  readonly receivers: readonly number[];
  readonly duration: number;
  durationFrom(start: number): number;
}

export interface Journal {
  /** Records the messages of one call. `isExact`: whether nothing but their senders decides when they start and block. */
  add(entries: readonly Entry[], isExact: boolean): void;
  addFlights(flights: readonly Flight[], isExact: boolean): void;
  /** The duration of the recorded work from `start` on. It first took `original`. */
  repeat(start: number, original: number): number;
  /** A checkpoint is complete at this time. */
  clear(at: number): void;
}

interface Call {
  readonly entries: readonly Entry[];
  /** For the senders and receivers of each entry in turn: their compute time since the start of the run. */
  readonly computed: readonly number[];
}

/** Limit for the recorded numbers; an entry weighs as much as `ENTRY_WEIGHT` of them. */
const MAX_WEIGHT = 2 ** 25;
const ENTRY_WEIGHT = 64;

const AS_BLOCKING =
  'the network changed before work was repeated after a failure; the effect on that work is estimated as if all its messages were blocking';
const TOO_LONG =
  'work that is repeated after a failure takes as long as it did at first, although the network changes, because too many messages lie between two checkpoints';

export function createJournal(ledger: Ledger, changes: readonly number[], notes: Set<string>): Journal {
  const computedBy = (worker: number): number => ledger.computing[worker] - ledger.abandoned[worker];
  const atCheckpoint = new Float64Array(ledger.now.length);
  let calls: Call[] = [];
  let weight = 0;
  let areExact = true;
  let nextChange = changes[0];
  /** After the last change, all repetitions of the same work take equally long. */
  let settled: { readonly original: number; readonly duration: number } | undefined;

  function replay(durationOf: (entry: Entry, start: number) => number): number {
    /** By worker: its time since the start of the replay, minus its compute time since the start of the run. */
    const offsets = atCheckpoint.map((ticks) => -ticks);
    for (const { entries, computed } of calls) {
      let i = 0;
      const ends = entries.map((entry) => {
        const start = entry.senders.reduce((latest, worker) => Math.max(latest, offsets[worker] + computed[i++]), 0);
        i += entry.receivers.length;
        return start + durationOf(entry, start);
      });
      i = 0;
      for (const [k, { senders, receivers }] of entries.entries()) {
        i += senders.length;
        for (const worker of receivers) offsets[worker] = Math.max(offsets[worker], ends[k] - computed[i++]);
      }
    }
    return offsets.reduce((latest, offset, worker) => Math.max(latest, offset + computedBy(worker)), 0);
  }

  const isRecording = (): boolean => nextChange < Infinity && weight <= MAX_WEIGHT;

  function add(entries: readonly Entry[], isExact: boolean): void {
    if (!isRecording()) return;
    const computed = entries.flatMap(({ senders, receivers }) => [...senders, ...receivers].map(computedBy));
    calls.push({ entries, computed });
    weight += computed.length + ENTRY_WEIGHT * entries.length;
    areExact &&= isExact;
  }

  return {
    add,
    addFlights(flights, isExact) {
      if (!isRecording()) return;
      const entryOf = ({ transfer, duration }: Flight): Entry => ({
        senders: [transfer.from],
        receivers: [transfer.to],
        duration,
        durationFrom: (start) => ticksFrom(transfer, start),
      });
      add(flights.map(entryOf), isExact);
    },
    repeat(start, original) {
      if (start + original <= nextChange) return original;
      if (weight > MAX_WEIGHT) {
        notes.add(TOO_LONG);
        return original;
      }
      if (settled?.original === original) return settled.duration;
      const before = replay(({ duration }) => duration);
      const after = replay((entry, at) => entry.durationFrom(start + at));
      let duration = original;
      if (after !== before) {
        if (!areExact) notes.add(AS_BLOCKING);
        // Messages in the background take less time than in the replay, but never less than none.
        const computing = replay(() => 0);
        duration = areExact ? after : Math.max(computing, (original * after) / before);
      }
      if (start >= changes[changes.length - 1]) settled = { original, duration };
      return duration;
    },
    clear(at) {
      for (const worker of atCheckpoint.keys()) atCheckpoint[worker] = computedBy(worker);
      calls = [];
      weight = 0;
      areExact = true;
      settled = undefined;
      nextChange = changes.find((change) => change > at) ?? Infinity;
    },
  };
}
