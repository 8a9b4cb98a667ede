/**
 * Replays the steps of a profile with other times for its transfers. Every task starts as long after the latest of its
 * causes as it did: its call, the task before it on its stream, and a collective that it waits for. Computations keep
 * their times.
 *
 * Traces do not say which collective a kernel waits for, unless that was late. With the `fewest` waits only those
 * count; with the `most`, every wait of a stream is for all collectives so far that had ended when the kernel started.
 *
 * For example, a collective ran from 100 to 300 us, and a kernel on another stream from 305 to 400 us. The gap of 5 us
 * shows that the kernel waited for it. If the transfer takes 50 us longer in the replay, the kernel runs from 355 to 450 us.
 */
import { COMPUTE, isCollective, type Profile, SYNC, type Task, WAIT } from './profile.ts';

export type Waits = 'fewest' | 'most';

export interface Replayed {
  /** Microseconds of all steps, on the rank that takes longest. */
  readonly time: number;
  /** Of each task of the first rank: start and end, from the start of its first task on the GPU. */
  readonly spans: readonly (readonly [start: number, end: number])[];
}

/** A moment as it was recorded, and in the replay. */
type Moment = readonly [recorded: number, replayed: number];

/** A kernel that starts within so many microseconds after a collective is taken to have waited for it. An estimate. */
const MAX_WAIT_GAP = 15;
/** A search for the awaited task looks at so many of the latest ones, which bounds the time of a replay. */
const MAX_SEARCHED = 256;

const isOnHost = (what: number): boolean => what === WAIT || what === SYNC;

/** The start in the replay of a task that was recorded at `start`: it keeps its gap to the latest of its causes. */
function startAfter(start: number, causes: readonly Moment[]): number {
  let recorded = Number.NEGATIVE_INFINITY;
  let replayed = Number.NEGATIVE_INFINITY;
  for (const cause of causes) {
    recorded = Math.max(recorded, cause[0]);
    replayed = Math.max(replayed, cause[1]);
  }
  return replayed + Math.max(0, start - recorded);
}

/** The ends of tasks, in the order of their calls. */
class Ends {
  readonly all: Moment[] = [];
  /** The latest recorded end up to each index. */
  private readonly latestUpTo: number[] = [];

  add(end: Moment): void {
    this.all.push(end);
    this.latestUpTo.push(Math.max(end[0], this.latestUpTo.at(-1) ?? end[0]));
  }

  /** The one that ended last, but not after `time`, among the first `count`. */
  latestBefore(time: number, count = this.all.length): Moment | undefined {
    const { all, latestUpTo } = this;
    let latest: Moment | undefined;
    let recorded = -1;
    for (let i = count - 1; i >= Math.max(0, count - MAX_SEARCHED) && latestUpTo[i] > recorded; i--) {
      if (!(all[i][0] <= time && all[i][0] > recorded)) continue;
      latest = all[i];
      recorded = latest[0];
    }
    return latest;
  }
}

/**
 * Yields each collective with the delay of this rank against the begin of its recorded transfer, and is sent the delay
 * of its end.
 */
function* replayRank(
  tasks: readonly Task[],
  { collectives }: Profile,
  waits: Waits,
): Generator<readonly [collective: number, delay: number], Replayed, number> {
  const streams = new Map<number, Moment>();
  const [sent, done] = [new Ends(), new Ends()];
  const spans: (readonly [number, number])[] = [];
  let [hostDelay, nAwaited] = [0, 0];
  for (const [called, start, end, stream, what] of tasks) {
    if (isOnHost(what)) {
      // The host goes on as long after the GPU, or after its own call, as it did.
      const before = what === SYNC ? done.latestBefore(end) : undefined;
      if (before) hostDelay = Math.max(start + hostDelay, before[1]) - Math.max(start, before[0]);
      if (what === WAIT && waits === 'most') nAwaited = sent.all.length;
      spans.push([0, 0]);
      continue;
    }
    const causes: Moment[] = [[called, called + hostDelay], streams.get(stream) ?? [0, 0]];
    if (what === COMPUTE) {
      const previous = sent.latestBefore(start);
      const awaited = sent.latestBefore(start, nAwaited);
      if (previous && start - previous[0] < MAX_WAIT_GAP) causes.push(previous);
      if (awaited) causes.push(awaited);
    } else causes.push(...[...streams.values()].filter(([recorded]) => recorded <= start));
    const begin = startAfter(start, causes);
    const finish = isCollective(what)
      ? end + (yield [what, begin - (end - collectives[what].transfer)])
      : begin + end - start;
    if (what !== COMPUTE) sent.add([end, finish]);
    streams.set(stream, [end, finish]);
    done.add([end, finish]);
    spans.push([begin, finish]);
  }
  const first = tasks.reduce(
    (least, [, start, , , what]) => (isOnHost(what) ? least : Math.min(least, start)),
    Number.POSITIVE_INFINITY,
  );
  const last = done.all.reduce((most, [, replayed]) => Math.max(most, replayed), first);
  return { time: last - first, spans: spans.map(([from, to]) => [Math.max(0, from - first), Math.max(0, to - first)]) };
}

/** `transferOf`: microseconds of the transfer of a collective, by its index. */
export function replay(profile: Profile, transferOf: (collective: number) => number, waits: Waits): Replayed {
  const { ranks, collectives } = profile;
  const nPresent = new Int32Array(collectives.length);
  for (const { tasks } of ranks) {
    for (const [, , , , what] of tasks) if (isCollective(what)) nPresent[what]++;
  }
  const runs = ranks.map(({ tasks }) => replayRank(tasks, profile, waits));
  const results: Replayed[] = [];
  const arrived = new Map<number, { readonly rank: number; readonly delay: number }[]>();
  const ready = runs.map((_, rank) => ({ rank, delay: 0 }));
  const release = (collective: number): void => {
    const waiting = arrived.get(collective) ?? [];
    const latest = waiting.reduce((most, { delay }) => Math.max(most, delay), Number.NEGATIVE_INFINITY);
    const delay = latest + transferOf(collective) - collectives[collective].transfer;
    arrived.delete(collective);
    nPresent[collective] -= waiting.length;
    for (const { rank } of waiting) ready.push({ rank, delay });
  };
  while (ready.length > 0 || arrived.size > 0) {
    const next = ready.pop();
    // Ranks can call the collectives of different groups in different orders. Those that wait longest then go on alone.
    if (!next) release([...arrived.keys()][0]);
    else {
      const step = runs[next.rank].next(next.delay);
      if (step.done) results[next.rank] = step.value;
      else {
        const [collective, delay] = step.value;
        const waiting = arrived.get(collective) ?? [];
        arrived.set(collective, waiting);
        if (waiting.push({ rank: next.rank, delay }) === nPresent[collective]) release(collective);
      }
    }
  }
  const time = results.reduce((most, result, i) => Math.max(most, result.time + (ranks[i].idle ?? 0)), 0);
  return { time, spans: results[0].spans };
}
