/** The cost of worker failures: the time until a worker is back or, with checkpoints, the work that all repeat. */
import type { Failures } from '../../api/clock.ts';
import type { State } from '../../api/method.ts';
import type { Journal } from './journal.ts';
import type { Ledger } from './ledger.ts';
import { ticksOf } from './ticks.ts';

/** Maximum number of consecutive failures within one step. With more, a run would make no progress and never end. */
const MOST_FAILURES = 100_000;

/** All times are in ticks. */
export interface Downtime {
  readonly state: State;
  /** By worker: when it is back, if the others went on without it while it was down. */
  readonly downUntil: Float64Array;
  /** Returns the delay that failures cause for a worker that is to compute for `ticks`, from `start` on. */
  during(worker: number, ticks: number, start: number): number;
  /**
   * The others go on without this worker at `at`. If it is down then, it stays down; later failures have not happened
   * yet. Returns the compute time that it has not done.
   */
  interrupt(worker: number, at: number): number;
  /** No later interruption is before `time`. */
  forgetUntil(time: number): void;
}

/** A worker computes from `from` to `to`, and may then be down until `back`. */
interface Stint {
  readonly from: number;
  to: number;
  back: number | undefined;
}

/**
 * Failures without checkpoints. A worker only fails while it is busy, because a waiting worker loses nothing.
 * `interrupt` only knows the computations during which `mayInterrupt` was true.
 */
export function createDowntime({ until, restart }: Failures, nWorkers: number, mayInterrupt: () => boolean): Downtime {
  /** By worker: busy time until its next failure. */
  const left = Float64Array.from({ length: nWorkers }, () => ticksOf(until()));
  const downUntil = new Float64Array(nWorkers);
  const down = ticksOf(restart);
  const stints: Stint[][] = [];

  function record(worker: number, from: number, to: number, back?: number): void {
    stints[worker] ??= [];
    const last = stints[worker].at(-1);
    if (last?.to === from && last.back === undefined) {
      last.to = to;
      last.back = back;
    } else stints[worker].push({ from, to, back });
  }

  return {
    state: { left, downUntil },
    downUntil,
    during(worker, ticks, start) {
      const records = mayInterrupt();
      let late = Math.max(0, downUntil[worker] - start);
      let from = start + late;
      left[worker] -= ticks;
      for (let n = 1; left[worker] < 0; n++) {
        if (n > MOST_FAILURES) throw endless(`worker ${worker} fails`, 'while it computes one gradient');
        const failure = start + late + ticks + left[worker];
        if (records) record(worker, from, failure, failure + down);
        from = failure + down;
        late += down;
        left[worker] += ticksOf(until());
      }
      if (records) record(worker, from, start + late + ticks);
      return late;
    },
    interrupt(worker, at) {
      let unfinished = 0;
      let untilFailure: number | undefined;
      // The earlier parts stay, because the deadline of an overlapping call can be earlier still.
      const kept = stints[worker] ?? [];
      const affected = kept.splice(kept.findLastIndex(({ to, back }) => (back ?? to) < at) + 1);
      for (const { from, to, back } of affected) {
        if (from < at) kept.push({ from, to: Math.min(to, at), back: to < at ? back : undefined });
        unfinished += Math.max(0, to - Math.max(from, at));
        if (back === undefined) continue;
        if (to < at) downUntil[worker] = Math.max(downUntil[worker], back > at ? back : 0);
        else untilFailure ??= unfinished;
      }
      left[worker] = untilFailure ?? left[worker] + unfinished;
      return unfinished;
    },
    forgetUntil(time) {
      for (const kept of stints) while (kept?.length > 0 && (kept[0].back ?? kept[0].to) <= time) kept.shift();
    },
  };
}

/** `during` gives no delay. It comes with `settle`, for all the time that a worker was busy since the last one. */
export interface DeferredDowntime extends Downtime {
  during(worker: number, ticks: number): number;
  settle(): void;
}

export function deferDowntime(downtime: Downtime, ledger: Ledger): DeferredDowntime {
  const { now } = ledger;
  const busy = new Float64Array(now.length);
  return {
    ...downtime,
    during(worker, ticks) {
      busy[worker] += ticks;
      return 0;
    },
    settle() {
      for (const [worker, ticks] of busy.entries()) {
        if (ticks > 0) ledger.compute(worker, 0, downtime.during(worker, ticks, now[worker] - ticks));
      }
      busy.fill(0);
    },
  };
}

export interface Recovery {
  readonly state: State;
  /**
   * Returns the time in ticks at which all workers have finished what they would finish at `at` without failures and checkpoints. Must be
   * called at the end of each step, after which they can store a checkpoint.
   */
  until(at: number): number;
  /** Ticks by which failures and checkpoints have delayed the workers so far. */
  delay(): number;
}

/**
 * Failures with checkpoints. If a worker fails, all return to the last checkpoint that was stored completely. Workers stop and continue
 * together, also between two averages, so that the delays of a run are those of one worker.
 */
export function createRecovery(
  { until, times: failures, restart, checkpoints }: Failures,
  nWorkers: number,
  journal?: Journal,
): Recovery {
  const [every, storing] = [ticksOf(checkpoints?.every ?? 0), ticksOf(checkpoints?.storing ?? 0)];
  const down = ticksOf(restart);
  /** In ticks: the work at the last checkpoint and so far, the present time, and the time of the next failure. */
  const [STORED, WORK, NOW, FAILURE] = [0, 1, 2, 3];
  const times = new Float64Array(4);
  const nextFailure = (from: number): number => {
    if (failures) return ticksOf(failures.next());
    let first = Number.POSITIVE_INFINITY;
    for (let worker = 0; worker < nWorkers; worker++) first = Math.min(first, ticksOf(until()));
    return from + first;
  };
  times[FAILURE] = nextFailure(0);
  return {
    state: { times, ...failures?.state },
    until(at) {
      const isStored = at - times[STORED] >= every;
      let end = times[NOW] + (at - times[WORK]) + (isStored ? storing : 0);
      for (let n = 1; times[FAILURE] < end; n++) {
        if (n > MOST_FAILURES) throw endless('workers fail', 'without reaching the next checkpoint');
        // A failure during a restart begins another one.
        const restarted = times[FAILURE] + down;
        const lost = at - times[STORED];
        end = restarted + (journal?.repeat(restarted, lost) ?? lost) + (isStored ? storing : 0);
        times[FAILURE] = nextFailure(times[FAILURE]);
      }
      times[WORK] = at;
      times[NOW] = end;
      if (isStored) {
        times[STORED] = at;
        journal?.clear(end);
      }
      return end;
    },
    delay: () => times[NOW] - times[WORK],
  };
}

const endless = (who: string, where: string): Error =>
  new Error(`${who} ${MOST_FAILURES.toLocaleString('en')} times ${where}: \`timeToFailure\` is too short`);
