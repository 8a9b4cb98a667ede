/** The messages of one size on the clock: those of a call in a body, or those that a method reports through `Clock`. */
import type { Graph } from '../../api/graph.ts';
import type { Channel } from '../../api/sending.ts';
import type { Sending } from '../../api/team.ts';
import type { Pair, Traffic } from '../../api/traffic.ts';
import { createCollectives } from './collectives.ts';
import { AVAILABLE, joined, type RunDataflow } from './dataflow.ts';
import { createDirectMessages, lazyPairs, pairsFrom } from './direct-messages.ts';
import type { DeferredDowntime, Downtime } from './failures.ts';
import type { Journal } from './journal.ts';
import type { Ledger } from './ledger.ts';
import { createNeighbours, type Neighbours } from './neighbours.ts';
import { byStage } from './payload.ts';

/** What all channels of a clock share. */
export interface ChannelParts {
  readonly ledger: Ledger;
  readonly traffic: Traffic;
  readonly graph?: Graph | null;
  readonly everyone: readonly number[];
  /** Whether the run has simulated time. If not, channels only count bytes. */
  readonly isRunning: boolean;
  readonly countsPayload?: boolean;
  /** Ticks, by worker: compute time of its last gradient, and of the compression since then. */
  readonly last: Float64Array;
  readonly compressed: Float64Array;
  /** By worker. */
  readonly nGradients: Float64Array;
  /** Ticks, the time until which delayed averages use the network. */
  readonly busy: Float64Array;
  /** Present with backup workers that can fail. */
  readonly downtime?: Downtime;
  readonly deferred?: DeferredDowntime;
  /** Present if a rollback may have to time messages again. */
  readonly journal?: Journal;
  /** Present if the body tracks what its values wait for. */
  dataflow?: RunDataflow;
  /** Receives sentences for the results. */
  readonly notes: Set<string>;
  step(): number;
  /** A worker computes for `ticks`, during which it can fail. */
  work(worker: number, ticks: number, name: string): void;
  /** Ticks by which checkpoints and rollbacks have delayed all workers. The ledger does not include them. */
  delay(): number;
  /** Called when all workers have got a common result. */
  onReduced(): void;
}

export interface Carried {
  readonly sending: Sending;
  /** See `DeclaredMessages`. */
  readonly isGather?: boolean;
  readonly gatheredAfter?: number;
  readonly among?: number;
  /** Whether workers may compute without sending, and so need a result to which they have not contributed. */
  readonly hasListeners?: boolean;
  /** Whether only some components are sent, so that the workers keep values of their own. */
  readonly isMasked?: boolean;
  /** s, in which a worker compresses the message. */
  readonly compression?: (step: number) => number;
  /** Compression in every step counts as a part of the gradient, so messages overlap it. */
  readonly isInEveryStep?: boolean;
}

/** Returns the blocking exchanges of the current step. For `before`, see `createNeighbours`. */
export function neighboursOf(
  parts: ChannelParts,
  sending: Sending,
  before: Float64Array,
): () => Neighbours | undefined {
  const { ledger, graph, traffic } = parts;
  return byStage(sending, parts.step, (stage) => {
    if (!graph) return undefined;
    const tables = traffic.neighbours?.(stage);
    if (tables) return createNeighbours(ledger, graph, stage.size, tables, before);
    return createDirectMessages(parts, stage)?.between(graph, before);
  });
}

export function createChannel(parts: ChannelParts, carried: Carried): Channel {
  const { ledger, graph, deferred, dataflow, everyone } = parts;
  const { now } = ledger;
  const links = graph ? lazyPairs(graph) : () => [];
  const arcs = graph ? lazyPairs(graph.directed ?? graph) : () => [];
  const neighbours = neighboursOf(parts, carried.sending, new Float64Array(now.length));
  const direct = byStage(carried.sending, parts.step, (stage) => createDirectMessages(parts, stage));

  function prepare(senders: readonly number[]): void {
    dataflow?.download(senders);
    deferred?.settle();
    if (dataflow && deferred)
      for (const worker of senders) now[worker] = Math.max(now[worker], deferred.downUntil[worker]);
  }

  function neighboursNow(senders: readonly number[]): Neighbours | undefined {
    prepare(senders);
    return neighbours();
  }

  /** `keepsOwn`: whether the result of a receiver also depends on its own argument. */
  function transfer(pairs: readonly Pair[], keepsOwn: boolean): void {
    prepare(dataflow ? pairs.map(([from]) => from) : []);
    if (!dataflow?.overlaps) {
      direct()?.exchange(pairs, now);
      return;
    }
    const transfers = direct()?.send(pairs) ?? [];
    const { values, reservations, readyAt } = dataflow;
    const flights = reservations.transfers(transfers, ({ from }) => readyAt(from));
    parts.journal?.addFlights(flights, false);
    const arriving = everyone.map(() => ({ at: 0, sending: 0, missed: AVAILABLE.missed, duration: 0 }));
    for (const { transfer: message, start, duration } of flights) {
      const at = start + duration;
      if (at < arriving[message.to].at) continue;
      Object.assign(arriving[message.to], { at, duration, sending: values[message.from].sending + duration });
    }
    for (const worker of new Set(transfers.map(({ to }) => to))) {
      const { at, duration } = arriving[worker];
      ledger.communicate(duration, 0);
      ledger.tracer?.add(worker, 'sending', at - duration, at);
      values[worker] = keepsOwn ? joined(values[worker], arriving[worker]) : arriving[worker];
    }
  }

  return {
    ...createCollectives(parts, carried),
    exchange: () => (dataflow?.overlaps ? transfer(links(), true) : neighboursNow(everyone)?.exchange(false)),
    meet: (a, b) => neighboursNow([])?.meet(a, b),
    visit: (worker, neighbour) => neighboursNow([])?.visit(worker, neighbour),
    push: () => transfer(arcs(), true),
    exchangeWith(senders) {
      const pairs = dataflow ? pairsFrom(senders) : [];
      if (dataflow?.overlaps) return transfer(pairs, false);
      neighboursNow(pairs.map(([from]) => from))?.exchangeWith(senders, false);
      if (dataflow) for (const [, to] of pairs) dataflow.values[to] = AVAILABLE;
    },
  };
}
