/** The all-reduces and all-gathers of one channel: blocking, delayed or overlapped, in groups, with a deadline. */
import type { Channel, MissedMean, Participants } from '../../api/sending.ts';
import type { Reduction } from '../../api/traffic.ts';
import type { Carried, ChannelParts } from './channels.ts';
import { AVAILABLE, joined } from './dataflow.ts';
import { byStage, resultSize } from './payload.ts';
import { ticksFrom } from './phases.ts';
import { SLACK, ticksOf } from './ticks.ts';

type Groups = readonly (readonly number[])[];

/** The collective of one group. Times are in ticks. */
interface Collective {
  readonly members: readonly number[];
  readonly senders: readonly number[];
  readonly end: number;
  readonly total: number;
  /** The part of `total` after the last sender was ready. An `overlap` line hides the rest behind the gradient. */
  readonly exposed: number;
  /** For the members that have not sent. */
  readonly missed: readonly MissedMean[];
}

export interface Collectives extends Pick<Channel, 'reduce' | 'send' | 'inTime'> {
  /** Starts the collective of each group, for which nobody waits yet. */
  start(participants: Participants, isDelayed: boolean): readonly Collective[];
}

export function createCollectives(parts: ChannelParts, carried: Carried): Collectives {
  const { among, isMasked, isGather, gatheredAfter = 0, compression, isInEveryStep } = carried;
  const { ledger, traffic, everyone, last, compressed, nGradients, busy, deferred, dataflow, journal, delay } = parts;
  const { now, computing, abandoned } = ledger;
  const overlaps = dataflow?.overlaps === true;
  const name = carried.sending.isGathered ? 'all-gather' : 'all-reduce';
  const stageNow = byStage(carried.sending, parts.step, (sending) => ({
    sending,
    times: traffic.collectives?.({ sending, gatheredAfter }),
    transfers: dataflow && traffic.direct?.(sending),
    /** The reductions if all workers send. */
    usual: undefined as readonly (readonly Reduction[])[] | undefined,
  }));
  /** `nGradients` at the previous call. */
  const countsBefore = new Float64Array(now.length);
  const size = among ?? now.length;
  const usual = Array.from({ length: now.length / size }, (_, k) => everyone.slice(k * size, (k + 1) * size));
  const readyAt = dataflow?.readyAt ?? ((worker: number) => now[worker]);
  const call = dataflow?.newCall();
  let round = 0;
  /** Workers that compute without sending. They download a delayed mean in the background, not when they need it. */
  let listening: readonly number[] = [];
  /** Ticks, by worker: until when it waits for late workers. */
  const deadlines = new Float64Array(now.length);
  /** Those of the ledger at the previous call. */
  const [computedBefore, abandonedBefore] = [new Float64Array(now.length), new Float64Array(now.length)];
  function endCall(): void {
    if (!dataflow) return;
    computedBefore.set(computing);
    abandonedBefore.set(abandoned);
  }

  const sendersOf = (groups: Participants['groups'] = usual, senders?: readonly number[]) => {
    if (senders && groups.length === 1) return [senders];
    const sends = senders && new Set(senders);
    return sends ? groups.map((members) => members.filter((worker) => sends.has(worker))) : groups;
  };

  function compress(senders: readonly number[]): void {
    const ticks = ticksOf(compression?.(parts.step()) ?? 0);
    if (ticks === 0) return;
    dataflow?.wait(senders);
    for (const worker of senders) {
      parts.work(worker, ticks, 'compression');
      compressed[worker] += ticks;
    }
    dataflow?.computed(senders);
  }

  /** Senders get the result, and so do the other members that have computed since the previous call. */
  function countPayload(groups: Groups, sending: Groups): void {
    const { sending: message } = stageNow();
    for (let group = 0; group < groups.length; group++) {
      const senders = sending[group];
      if (senders.length === 0 || (groups[group].length === 1 && now.length > 1)) continue;
      let nReceivers = senders.length;
      if (carried.hasListeners && nReceivers < groups[group].length) {
        for (const worker of senders) countsBefore[worker] = nGradients[worker];
        for (const worker of groups[group]) if (nGradients[worker] > countsBefore[worker]) nReceivers++;
      }
      ledger.addPayload(
        senders.length * message.size + gatheredAfter,
        nReceivers * resultSize(message, senders.length, isGather) + (senders.length - 1) * gatheredAfter,
      );
    }
    if (carried.hasListeners) countsBefore.set(nGradients);
  }

  /** By group; `undefined` without a network. */
  function reductionsOf(sending: Groups, isGrouped: boolean): readonly (readonly Reduction[])[] | undefined {
    const stage = stageNow();
    if (!stage.times || size === 1) return undefined;
    if (sending !== usual) return isGrouped ? stage.times.inGroups(sending, false) : [stage.times.among(sending[0])];
    stage.usual ??= isGrouped ? stage.times.inGroups(usual, true) : [stage.times.among(everyone)];
    return stage.usual;
  }

  /** Reserves the network and writes the journal. Returns the start of the collective. */
  function schedule(
    { senders, members }: Pick<Collective, 'senders' | 'members'>,
    reductions: readonly Reduction[],
    ready: number,
    computed: number,
    isDelayed: boolean,
  ): number {
    const durationFrom = (at: number): number => reductionTicks(reductions, computed, at).exposed;
    const begin = dataflow?.reservations.collective(senders, ready, (at) => durationFrom(at + delay())) ?? ready;
    const isExact = !isDelayed && !overlaps && begin === now[latestOf(now, senders)];
    journal?.add([{ senders, receivers: members, duration: durationFrom(begin + delay()), durationFrom }], isExact);
    return begin;
  }

  function missedBy(
    senders: readonly number[],
    at: number,
    sending: Groups,
    isDelayed: boolean,
  ): readonly MissedMean[] {
    const { sending: message, times, transfers } = stageNow();
    if (!call || !times || !transfers) return AVAILABLE.missed;
    const nSenders = sending.reduce((most, { length }) => Math.max(most, length), 0);
    const servers = sending.length === 1 ? times.servers : undefined;
    return [{ call, round, at, senders, size: resultSize(message, nSenders), servers, transfers, isDelayed }];
  }

  function start(participants: Participants, isDelayed: boolean): readonly Collective[] {
    const { senders: all = everyone, groups = usual } = participants;
    if (all.length === 0) return [];
    const sending = sendersOf(groups, participants.senders);
    if (parts.countsPayload) countPayload(groups, sending);
    if (!parts.isRunning) return [];
    dataflow?.download(all);
    if (compression) compress(all);
    deferred?.settle();
    const byGroup = reductionsOf(sending, groups.length > 1);
    const readyTimes = dataflow ? everyone.map(readyAt) : now;
    round++;
    const collectives: Collective[] = [];
    for (let group = 0; group < groups.length; group++) {
      const members = groups[group];
      const senders = sending[group];
      if (senders.length === 0) continue;
      const reductions = byGroup?.[group] ?? NO_REDUCTIONS;
      for (let i = 0; i < reductions.length; i++) ledger.send(reductions[i].bytes);
      if (isDelayed && reductions.some(({ left }) => left > 0)) parts.notes.add(NOT_OVERLAPPED);
      const slowest = latestOf(readyTimes, senders);
      const followsGradient = !isDelayed && readyTimes[slowest] === now[slowest];
      const computed = followsGradient ? last[slowest] + (isInEveryStep ? compressed[slowest] : 0) : 0;
      const ready = Math.max(readyTimes[slowest], deadlines[slowest], busy[0]);
      const begin =
        dataflow || journal ? schedule({ senders, members }, reductions, ready, computed, isDelayed) : ready;
      const { total, exposed } = reductionTicks(reductions, computed, begin + delay());
      const end = begin + exposed;
      if (ledger.tracer) for (const worker of senders) ledger.tracer.add(worker, 'sending', end - total, end, name);
      const missed = senders.length < members.length ? missedBy(senders, end, sending, isDelayed) : AVAILABLE.missed;
      collectives.push({ members, senders, end, total, exposed, missed });
    }
    if (dataflow) deadlines.fill(0);
    return collectives;
  }

  /** Sets what the results wait for. */
  function deliver(collectives: readonly Collective[]): void {
    if (collectives.length > 0 && !isMasked && collectives[0].members.length === now.length) parts.onReduced();
    if (!dataflow) return;
    const { values } = dataflow;
    const before = values.slice();
    if (!isMasked) values.fill(AVAILABLE);
    for (const { members, senders, end, total, missed } of collectives) {
      const sending = senders.reduce((most, worker) => Math.max(most, before[worker].sending), 0) + total;
      const result = overlaps ? { at: end, sending, missed: AVAILABLE.missed } : AVAILABLE;
      const [ofOthers, sent] = [{ ...result, missed }, new Set(senders)];
      for (const worker of members) values[worker] = joined(values[worker], sent.has(worker) ? result : ofOthers);
    }
  }

  return {
    start,
    inTime({ senders = everyone, groups }, seconds) {
      if (!parts.isRunning) parts.notes.add('`deadline` has no effect, because the run has no simulated time');
      dataflow?.download(senders);
      deferred?.settle();
      return sendersOf(groups, senders).flatMap((own) => {
        const deadline = own.reduce((first, worker) => Math.min(first, readyAt(worker)), Infinity) + ticksOf(seconds);
        const inTime = own.filter((worker) => readyAt(worker) <= deadline + SLACK);
        if (inTime.length === own.length) return own;
        for (const worker of own) {
          if (readyAt(worker) <= deadline + SLACK) deadlines[worker] = deadline;
          else if (readyAt(worker) === now[worker]) {
            const computed = computing[worker] - computedBefore[worker] - (abandoned[worker] - abandonedBefore[worker]);
            const unfinished = deferred?.interrupt(worker, deadline) ?? computed;
            ledger.abandon(worker, deadline, Math.max(0, Math.min(computed, unfinished)));
          }
        }
        return inTime;
      });
    },
    reduce(participants = {}) {
      const collectives = start(participants, false);
      for (const { members, senders, end, total, exposed } of collectives) {
        if (!overlaps) waitUntil(now, members, end);
        ledger.communicate(senders.length * total, overlaps ? 0 : senders.length * exposed);
      }
      deliver(collectives);
      endCall();
    },
    send(participants = {}) {
      const sent = new Set(participants.senders ?? everyone);
      listening = everyone.filter((worker) => !sent.has(worker) && computing[worker] > computedBefore[worker]);
      const collectives = start(participants, true);
      if (!overlaps) busy[0] = collectives.reduce((most, { end }) => Math.max(most, end), busy[0]);
      endCall();
      if (!isMasked) dataflow?.values.fill(AVAILABLE);
      return () => {
        for (const { members, senders, end, total } of collectives) {
          if (overlaps) ledger.communicate(senders.length * total, 0);
          else {
            for (const worker of senders) ledger.receive(worker, end, total, null);
            waitUntil(now, members, end);
          }
        }
        deliver(collectives);
        if (!overlaps) dataflow?.download(listening);
      };
    },
  };
}

const NOT_OVERLAPPED = '`overlap` splits a delayed average into buckets, but does not start it earlier';
const NO_REDUCTIONS: readonly Reduction[] = [];

/** The first of the workers with the latest time. */
function latestOf(times: ArrayLike<number>, workers: readonly number[]): number {
  let latest = workers[0];
  for (let i = 1; i < workers.length; i++) if (times[workers[i]] > times[latest]) latest = workers[i];
  return latest;
}

function waitUntil(now: Float64Array, workers: readonly number[], end: number): void {
  for (let i = 0; i < workers.length; i++) if (now[workers[i]] < end) now[workers[i]] = end;
}

/**
 * Duration of consecutive reductions, each of which starts when its gradients are ready. The gradient took `computed`
 * and is complete at `ready`. All times are in ticks.
 */
function reductionTicks(reductions: readonly Reduction[], computed: number, ready: number) {
  let total = 0;
  let end = Number.NEGATIVE_INFINITY;
  for (let i = 0; i < reductions.length; i++) {
    const start = Math.max(end, -reductions[i].left * computed);
    const ticks = ticksFrom(reductions[i], ready + start);
    total += ticks;
    end = start + ticks;
  }
  return { total, exposed: Math.max(0, end) };
}
