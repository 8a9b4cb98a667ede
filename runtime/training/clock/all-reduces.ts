/** The all-reduces that methods report through `Clock`, on the same collectives as the calls of a body. */

import type { Pace } from '../../api/clock.ts';
import type { State } from '../../api/method.ts';
import type { Participants } from '../../api/sending.ts';
import { warningNote } from '../../base/notes/note.ts';
import { type Admission, type AdmissionRule, admitAllBut } from './admission.ts';
import type { ChannelParts } from './channels.ts';
import { createCollectives } from './collectives.ts';
import { type DeclaredMessages, sendingAt } from './payload.ts';
import { type Arrivals, createServerRounds } from './server-rounds.ts';
import { ticksOf } from './ticks.ts';

/** See `Clock`. */
export interface AllReduces {
  readonly state: State;
  select(workers: ArrayLike<number>): void;
  reduce(): void;
  send(): void;
  receive(): void;
  /** Whether servers receive separate uploads from backup workers. */
  readonly hasServers: boolean;
  /** Ticks, when a backup worker that was late has the latest result. */
  resultArrival(worker: number): number;
  /**
   * Decides which workers count in the next all-reduce: by their arrivals if servers receive separate uploads. `doneAt`:
   * ticks, by worker, when it has computed.
   */
  admit(workers: readonly number[], doneAt: Float64Array, rule: AdmissionRule): Admission;
}

const SENT = 0;
const RECEIVED = 1;
const EVERYONE: Participants = {};

const UNKNOWN_SENDERS = warningNote(
  'training/unknown-senders',
  'the optimizer does not say which workers take part in a round, so the first ones are timed; it can call `clock.select`',
);

export function createAllReduces(parts: ChannelParts, pace: Pace, declared: DeclaredMessages): AllReduces {
  const { fragments, nSenders, isGather, gatheredAfter } = declared;
  const { ledger, downtime, nGradients, everyone } = parts;
  const { now } = ledger;
  const updateTicks = ticksOf(pace.afterReduction ?? 0);
  const { servers } = parts.traffic;
  const isUp = (worker: number, at: number): boolean => !downtime || downtime.downUntil[worker] <= at;
  const serverRounds = servers && createServerRounds(parts, servers, isUp);
  const ofFragments = fragments.map((sending) =>
    createCollectives(parts, { sending, isGather, gatheredAfter, compression: pace.beforeReduction }, serverRounds),
  );
  /** Ticks, by fragment: end and duration of the all-reduce that `send` has started. */
  const sent = new Float64Array(fragments.length);
  const durations = new Float64Array(fragments.length);
  /** Ticks, by fragment: see `Timing.queued`. */
  const queued = new Float64Array(fragments.length);
  /** The fragments that are sent and received next. */
  const turns = new Float64Array(2);
  const isPartial = nSenders < now.length;
  const countsBefore = new Float64Array(isPartial ? now.length : 0);
  let selected: readonly number[] | undefined;
  let computing: readonly number[] = [];
  /** The workers of the latest round with separate uploads, and those of them that count. */
  let served: { readonly candidates: readonly number[]; readonly admitted: readonly number[] } | undefined;
  /** Whether workers compute on while a result is on its way. */
  let isDelayed = false;

  const resultArrival = (worker: number): number => (isDelayed ? 0 : (serverRounds?.replyArrival(worker) ?? 0));

  function admit(workers: readonly number[], doneAt: Float64Array, rule: AdmissionRule): Admission {
    if (!serverRounds)
      return rule(
        workers,
        workers.map((worker) => doneAt[worker]),
      );
    const message = { sending: sendingAt(fragments[turns[SENT]], parts.step()), gatheredAfter };
    const compression = ticksOf(pace.beforeReduction?.(parts.step()) ?? 0);
    const queueEnd = parts.communicators.busyUntil(everyone, componentsOf(turns[SENT]));
    const arrivals: Arrivals = {
      readyAt: (worker) => Math.max(doneAt[worker] + compression, serverRounds.replyArrival(worker), queueEnd),
      computedAt: (worker) =>
        doneAt[worker] < Infinity ? doneAt[worker] - Math.max(0, resultArrival(worker) - now[worker]) : Infinity,
    };
    const [admission] = serverRounds.open(message, [workers], arrivals, rule) as readonly Admission[];
    served = { candidates: workers, admitted: admission.workers };
    return admission;
  }

  /** The fragments are disjoint, so the index of each stands for its components. */
  const componentsOf = (turn: number): Participants['components'] => (fragments.length > 1 ? [turn] : undefined);
  const inFragment = (who: Participants, turn: number): Participants =>
    fragments.length > 1 ? { ...who, components: componentsOf(turn) } : who;

  function nextTurn(of: number): number {
    const turn = turns[of];
    turns[of] = turn + 1 < fragments.length ? turn + 1 : 0;
    return turn;
  }

  function inferSenders(): readonly number[] {
    const found = everyone.filter((worker) => nGradients[worker] > countsBefore[worker]);
    countsBefore.set(nGradients);
    if (found.length > 0) computing = found;
    if (computing.length === nSenders) return computing;
    if (parts.traffic.collectives) parts.notes.add(UNKNOWN_SENDERS);
    return everyone.slice(0, nSenders);
  }

  /** A backup worker that was too slow still takes part in a collective, because it needs the result, unless it is down. */
  function participants(): Participants {
    if (served) {
      const { candidates, admitted } = served;
      if (!serverRounds?.isOpen) {
        // A further all-reduce of the same round has the same senders.
        const doneAt = now.map((time, worker) => (admitted.includes(worker) ? time : Infinity));
        admit(candidates, doneAt, admitAllBut(candidates.length - admitted.length));
      }
      return { senders: admitted };
    }
    const senders = selected ?? (isPartial ? inferSenders() : undefined);
    if (!downtime) return senders ? { senders } : EVERYONE;
    const start = ledger.latest();
    const isUpNow = (worker: number): boolean => isUp(worker, start);
    return { senders: everyone.every(isUpNow) ? senders : (senders ?? everyone).filter(isUpNow) };
  }

  /** Workers that do not take part wait meanwhile. */
  function update(senders: readonly number[] | undefined): void {
    if (updateTicks === 0) return;
    const updating = senders && new Set(senders);
    for (const worker of everyone) {
      if (updating?.has(worker) ?? true) ledger.compute(worker, updateTicks, 0, 'update');
      else ledger.compute(worker, 0, updateTicks, null);
    }
  }

  return {
    state: { sent, durations, turns },
    hasServers: serverRounds !== undefined,
    resultArrival,
    admit,
    select(workers) {
      // Caches and the journal keep the earlier list.
      const senders = new Array<number>(workers.length);
      for (let i = 0; i < senders.length; i++) senders[i] = workers[i];
      selected = senders;
    },
    reduce() {
      const who = participants();
      const turn = nextTurn(SENT);
      ofFragments[turn].reduce(inFragment(who, turn));
      update(who.senders);
    },
    send() {
      isDelayed = true;
      const who = participants();
      const turn = nextTurn(SENT);
      const [collective] = ofFragments[turn].start(inFragment(who, turn), true);
      sent[turn] = collective?.end ?? 0;
      queued[turn] = collective?.queued ?? 0;
      durations[turn] = collective ? (collective.senders.length / now.length) * collective.total : 0;
    },
    receive() {
      const turn = nextTurn(RECEIVED);
      parts.deferred?.settle();
      for (const worker of everyone) {
        ledger.queueDelays.wait(worker, sent[turn], queued[turn]);
        ledger.receive(worker, sent[turn], durations[turn], null);
      }
      update(selected ?? (isPartial ? everyone.slice(0, nSenders) : undefined));
    },
  };
}
