/** Messages between two workers, each timed from the moment at which it leaves. */
import type { Graph } from '../../api/graph.ts';
import type { Sending } from '../../api/team.ts';
import type { Pair, Transfer } from '../../api/traffic.ts';
import { createLruCache } from '../../base/numbers/lru-cache.ts';
import type { ChannelParts } from './channels.ts';
import type { Flight } from './ledger.ts';
import type { Neighbours } from './neighbours.ts';
import { ticksFrom } from './phases.ts';

export interface DirectMessages {
  /** Counts the bytes of messages that share the links, and returns their times. */
  send(pairs: readonly Pair[]): readonly Transfer[];
  /** The same for messages whose receivers wait. `departures`: ticks, by sender. */
  exchange(pairs: readonly Pair[], departures: Float64Array): void;
  /** The same as `createNeighbours`, for networks that have no tables of times. */
  between(graph: Graph, before: Float64Array): Neighbours;
}

/** Single messages whose routes are cached. */
const MAX_CACHED = 50_000;
/** Each message of a call takes about 1 kB. */
const MAX_MESSAGES = 2 ** 20;

/** `undefined` without a network. */
export function createDirectMessages(parts: ChannelParts, sending: Sending): DirectMessages | undefined {
  const { ledger, journal, delay } = parts;
  const { now } = ledger;
  const { size } = sending;
  const timesOf = parts.traffic.direct?.(sending);
  if (!timesOf) return undefined;
  const singles = createLruCache<Transfer>(MAX_CACHED, () => 1);
  let last: { readonly pairs: readonly Pair[]; readonly transfers: readonly Transfer[] } | undefined;

  function count(transfers: readonly Transfer[]): readonly Transfer[] {
    ledger.sendDirect(size * transfers.length);
    if (ledger.onSent) for (const { from } of transfers) ledger.onSent(from, size);
    return transfers;
  }
  const send = (pairs: readonly Pair[]): readonly Transfer[] => {
    if (last?.pairs !== pairs) last = { pairs, transfers: timesOf(pairs, size) };
    return count(last.transfers);
  };
  const single = (from: number, to: number): Transfer =>
    singles.get(`${from} ${to}`, () => timesOf([[from, to]], size)[0]);

  function deliver(transfers: readonly Transfer[], departures: Float64Array): void {
    const flights = transfers.map((transfer): Flight => {
      const start = departures[transfer.from];
      return { transfer, start, duration: ticksFrom(transfer, start + delay()) };
    });
    journal?.addFlights(flights, departures === now);
    ledger.receiveLast(flights);
  }
  const meet = (a: number, b: number): void => deliver(count([single(b, a), single(a, b)]), now);

  function visit(worker: number, neighbour: number): void {
    const [request, reply] = count([single(worker, neighbour), single(neighbour, worker)]);
    const durationFrom = (start: number): number => {
      const there = ticksFrom(request, start);
      return there + ticksFrom(reply, start + there);
    };
    const duration = durationFrom(now[worker] + delay());
    journal?.add([{ senders: [worker], receivers: [worker], duration, durationFrom }], true);
    ledger.receive(worker, now[worker] + duration, duration);
  }

  return {
    send,
    exchange: (pairs, departures) => deliver(send(pairs), departures),
    between(graph, before) {
      const links = lazyPairs(graph);
      function exchange(pairs: readonly Pair[], early: boolean): void {
        deliver(send(pairs), early ? before : now);
        before.set(now);
      }
      return {
        exchange(early) {
          if (graph.neighbours.length > MAX_MESSAGES) throw tooMany(graph.neighbours.length);
          exchange(links(), early);
        },
        exchangeWith: (senders, early) => exchange(pairsFrom(senders), early),
        meet,
        meetAt(ends, edges, from, to) {
          for (let k = from; k < to; k++) meet(ends[2 * edges[k]], ends[2 * edges[k] + 1]);
        },
        visit,
      };
    },
  };
}

const tooMany = (count: number): Error =>
  new Error(
    `with \`routes\` or a network that changes, every message is simulated: expected at most ${MAX_MESSAGES.toLocaleString('en')} per exchange, found ${count.toLocaleString('en')}`,
  );

/** The message to each worker from `senders[worker]`, unless that is its own number. */
export const pairsFrom = (senders: Int32Array): readonly Pair[] =>
  Array.from(senders, (from, to): Pair => [from, to]).filter(([from, to]) => from !== to);

/** Returns the messages over all links of a graph. They are listed at the first call. */
export function lazyPairs({ start, neighbours }: Pick<Graph, 'start' | 'neighbours'>): () => readonly Pair[] {
  let pairs: readonly Pair[] | undefined;
  const into = (to: number) => Array.from(neighbours.subarray(start[to], start[to + 1]), (from): Pair => [from, to]);
  return () => {
    pairs ??= [...start.subarray(1).keys()].flatMap(into);
    return pairs;
  };
}
