/**
 * Activates edges one after the other in continuous time, each by its own Poisson process. Together they are a process
 * of rate 1 whose events select an edge according to its share. Selection takes constant time (Walker's alias method:
 * M. D. Vose, A linear algorithm for generating random numbers with a given distribution, IEEE TSE 17(9), 1991).
 */
import type { State } from '../../../api/method.ts';
import type { RandomStream } from '../../../api/random.ts';
import { exponentialOf } from '../../../base/random/random-exponential.ts';
import { uniformOf } from '../../../base/random/random-uniform.ts';
import { arenaOf, integersIn, residentArrays } from '../../../base/vector/resident.ts';

export interface EdgeClock {
  /** The time of the last event, as a vector of one number. */
  readonly time: Float64Array;
  /** The time, and the events that were drawn in advance. */
  readonly state: State;
  /** Returns the next events: at least one, at most `most`. The returned object is reused. */
  next(most: number): Activations;
}

/** Consecutive events with the indices from `from` to `to - 1`. */
export interface Activations {
  readonly times: Float64Array;
  /** The edges of the events; -1 if the graph has none. */
  readonly edges: Float64Array;
  /** The two workers of each event. */
  readonly workers: Int32Array;
  readonly from: number;
  readonly to: number;
}

/** Number of events that are drawn in advance, and the maximum that `next` returns. */
export const EVENTS_AHEAD = 256;
/** Up to this number of events, a plain loop is faster than a call of a kernel. */
const FEW_EVENTS = 8;

/**
 * `shares` has the relative frequency of each edge, `ends` its two workers. Events are drawn in blocks by a separate
 * loop, for speed.
 */
export function createEdgeClock(shares: Float64Array, ends: Int32Array, random: RandomStream): EdgeClock {
  const n = shares.length;
  const time = new Float64Array(1);
  const isUniform = shares.every((share) => share === shares[0]);
  const table = isUniform ? undefined : aliasTable(shares);
  /** Number of events of the block that were returned. */
  const nUsed = Float64Array.of(EVENTS_AHEAD);
  // Two words for the time of an event. One for its edge, or two if the alias table is used.
  const wordsPerEvent = n === 0 ? 2 : table ? 4 : 3;
  const { times, edges, ...integers } = residentArrays({
    times: EVENTS_AHEAD,
    edges: EVENTS_AHEAD,
    words: (EVENTS_AHEAD * wordsPerEvent) / 2,
    workers: EVENTS_AHEAD,
    ends: Math.ceil(ends.length / 2),
  });
  const kernels = arenaOf(times)?.kernels;
  const words = integersIn(integers.words, EVENTS_AHEAD * wordsPerEvent);
  const workers = integersIn(integers.workers, 2 * EVENTS_AHEAD);
  const pairs = integersIn(integers.ends, ends.length);
  pairs.set(ends);
  const lastWord = words.subarray(-1);

  function drawBlock(): void {
    random.fillWords(words);
    if (n === 0) edges.fill(-1);
    else if (table) drawFrom(table);
    else drawAlike();
    if (kernels?.eventTimes(words.byteOffset, wordsPerEvent, time[0], times.byteOffset, EVENTS_AHEAD)) return;
    // Local variables stay in registers.
    const [drawn, out, stride] = [words, times, wordsPerEvent];
    let now = time[0];
    for (let k = 0, at = 0; k < EVENTS_AHEAD; k++, at += stride) {
      now += exponentialOf(drawn[at], drawn[at + 1]);
      out[k] = now;
    }
  }
  /** For equal shares, with the same method as `RandomStream.integer`. */
  function drawAlike(): void {
    const share = Math.floor(2 ** 32 / n);
    if (kernels?.uniformEdges(words.byteOffset, share, n, edges.byteOffset, EVENTS_AHEAD)) return;
    const limit = share * n;
    for (let at = 2; at < words.length; at += 3) {
      // Words that would favour some edges are skipped, and later ones move up.
      while (words[at] >>> 0 >= limit) {
        words.copyWithin(at, at + 1);
        random.fillWords(lastWord);
      }
      edges[(at - 2) / 3] = Math.floor((words[at] >>> 0) / share);
    }
  }
  function drawFrom({ own, other }: AliasTable): void {
    for (let k = 0; k < EVENTS_AHEAD; k++) {
      // One number is used twice: its integer part selects a column, its fraction one of the two edges in it.
      const u = uniformOf(words[4 * k + 2], words[4 * k + 3]) * n;
      const column = Math.floor(u);
      edges[k] = u - column < own[column] ? column : other[column];
    }
  }
  /** Looked up once per event, because the table of a large network does not fit into the fastest cache. */
  function findWorkers(from: number, to: number): void {
    if (kernels && to - from > FEW_EVENTS) {
      kernels.edgeWorkers(edges.byteOffset + 8 * from, pairs.byteOffset, workers.byteOffset + 8 * from, to - from);
      return;
    }
    const [found, drawn] = [workers, edges];
    for (let k = from; k < to; k++) {
      const edge = drawn[k] | 0;
      found[2 * k] = pairs[2 * edge];
      found[2 * k + 1] = pairs[2 * edge + 1];
    }
  }
  const events = { times, edges, workers, from: 0, to: 0 } satisfies Activations;
  return {
    time,
    state: { time, times, edges, nUsed },
    next(most) {
      if (nUsed[0] === EVENTS_AHEAD) {
        drawBlock();
        nUsed[0] = 0;
      }
      // The conversion keeps the index an integer for the compiler.
      events.from = nUsed[0] | 0;
      events.to = Math.min(EVENTS_AHEAD, events.from + most);
      nUsed[0] = events.to;
      time[0] = times[events.to - 1];
      if (n > 0) findWorkers(events.from, events.to);
      return events;
    },
  };
}

interface AliasTable {
  /** Share of the column that belongs to the edge with the same index. */
  readonly own: Float64Array;
  /** The edge that has the rest of the column. */
  readonly other: Int32Array;
}

/** Builds columns of equal height that each contain at most two edges. */
function aliasTable(shares: Float64Array): AliasTable {
  const n = shares.length;
  const own = shares.map((share) => share * n);
  const other = Int32Array.from({ length: n }, (_, e) => e);
  const low = [...other].filter((e) => own[e] < 1);
  const high = [...other].filter((e) => own[e] >= 1);
  while (low.length > 0 && high.length > 0) {
    const poor = low.pop()!;
    const rich = high.at(-1)!;
    other[poor] = rich;
    own[rich] -= 1 - own[poor];
    if (own[rich] < 1) low.push(high.pop()!);
  }
  // The remaining heights are 1, except for rounding errors.
  for (const e of [...low, ...high]) own[e] = 1;
  return { own, other };
}
