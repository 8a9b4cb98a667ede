/** The all-reduces that methods report through `Clock`, on the same collectives as the calls of a body. */
import type { Pace } from '../../api/clock.ts';
import type { State } from '../../api/method.ts';
import type { Participants } from '../../api/sending.ts';
import type { ChannelParts } from './channels.ts';
import { createCollectives } from './collectives.ts';
import type { DeclaredMessages } from './payload.ts';
import { ticksOf } from './ticks.ts';

/** See `Clock`. */
export interface AllReduces {
  readonly state: State;
  select(workers: ArrayLike<number>): void;
  reduce(): void;
  send(): void;
  receive(): void;
}

const SENT = 0;
const RECEIVED = 1;
const EVERYONE: Participants = {};

const UNKNOWN_SENDERS =
  'the optimizer does not say which workers take part in a round, so the first ones are timed; it can call `clock.select`';

export function createAllReduces(shared: ChannelParts, pace: Pace, declared: DeclaredMessages): AllReduces {
  const { fragments, nSenders, isGather, gatheredAfter } = declared;
  const { ledger, downtime, nGradients, everyone } = shared;
  const { now } = ledger;
  const updateTicks = ticksOf(pace.afterReduction ?? 0);
  // These all-reduces do not queue behind the calls of a body, and blocking ones not behind delayed ones.
  const parts = { ...shared, busy: new Float64Array(1) };
  const ofFragments = fragments.map((sending) =>
    createCollectives(parts, { sending, isGather, gatheredAfter, compression: pace.beforeReduction }),
  );
  /** Ticks, by fragment: end and duration of the all-reduce that `send` has started. */
  const sent = new Float64Array(fragments.length);
  const durations = new Float64Array(fragments.length);
  /** The fragments that are sent and received next. */
  const turns = new Float64Array(2);
  const isPartial = nSenders < now.length;
  const countsBefore = new Float64Array(isPartial ? now.length : 0);
  let selected: readonly number[] | undefined;
  let computing: readonly number[] = [];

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
    if (shared.traffic.collectives) shared.notes.add(UNKNOWN_SENDERS);
    return everyone.slice(0, nSenders);
  }

  /** A backup worker that was too slow still takes part, because it needs the result. One that is down does not. */
  function participants(): Participants {
    const senders = selected ?? (isPartial ? inferSenders() : undefined);
    if (!downtime) return senders ? { senders } : EVERYONE;
    const start = ledger.latest();
    const isUp = (worker: number): boolean => downtime.downUntil[worker] <= start;
    return { senders: everyone.every(isUp) ? senders : (senders ?? everyone).filter(isUp) };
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
    select(workers) {
      // Caches and the journal keep the earlier list.
      const senders = new Array<number>(workers.length);
      for (let i = 0; i < senders.length; i++) senders[i] = workers[i];
      selected = senders;
    },
    reduce() {
      const who = participants();
      ofFragments[nextTurn(SENT)].reduce(who);
      update(who.senders);
    },
    send() {
      const turn = nextTurn(SENT);
      // A fragment waits until the network has carried the one before it.
      parts.busy[0] = fragments.length > 1 ? (sent.at(turn - 1) as number) : 0;
      const [collective] = ofFragments[turn].start(participants(), true);
      parts.busy[0] = 0;
      sent[turn] = collective?.end ?? 0;
      durations[turn] = collective ? (collective.senders.length / now.length) * collective.total : 0;
    },
    receive() {
      const turn = nextTurn(RECEIVED);
      for (const worker of everyone) ledger.receive(worker, sent[turn], durations[turn], null);
      update(selected ?? (isPartial ? everyone.slice(0, nSenders) : undefined));
    },
  };
}
