/**
 * A second implementation of "How calls are timed" in docs/reference/timing.md, for one switch or a ring without latency.
 * It shares no code with the clock, and is written to be checked by eye: every message is routed over named links, every
 * value is the set of all events that it depends on, and nothing is merged or cached. Times are in ms and sizes in MB;
 * links carry 1 MB per ms.
 */

export type Name = 'x' | 'a' | 'b';

export interface Average {
  readonly call: 'average';
  readonly among?: number;
  /** The key is `(worker + step) mod group`. */
  readonly group?: number;
  /** A worker sends unless `(worker + step) mod silent` is 0. */
  readonly silent?: number;
  readonly delay?: number;
  readonly deadline?: number;
  /** Each of these halves a size: a mask, a compressor around the argument, and one around the mean. */
  readonly only?: boolean;
  readonly compressed?: boolean;
  readonly reply?: boolean;
}

/** `to = call(from)`, in every `period`-th step. */
export type Line = { readonly to: Name; readonly from: Name; readonly period: number } & (
  | { readonly call: 'add'; readonly other: Name }
  /** Only the workers from `first` on compute. */
  | { readonly call: 'gradientAt'; readonly first: number }
  | { readonly call: 'mix' | 'push' | 'gather' }
  | { readonly call: 'receive'; readonly shift: number }
  | Average
);

export interface Scenario {
  readonly network: 'switch' | 'ring';
  readonly algorithm: 'ring' | 'parameterServer';
  readonly dataflow: boolean;
  /** By worker. */
  readonly computeTimes: readonly number[];
  readonly size: number;
  readonly steps: number;
  readonly lines: readonly Line[];
}

/** A mean that a worker has not received. */
interface Missed {
  readonly line: Line;
  readonly end: number;
  readonly round: number;
  readonly holders: readonly number[];
  readonly size: number;
}

type Value = readonly (number | Missed)[];
type Message = readonly [from: number, to: number];

export function simulate({ network, algorithm, dataflow, computeTimes, size, steps, lines }: Scenario) {
  const n = computeTimes.length;
  const workers = [...computeTimes.keys()];
  const now = workers.map(() => 0);
  const nothing = (): Value[] => workers.map(() => []);
  const values = { x: nothing(), a: nothing(), b: nothing() };
  const bookings: { holds: readonly string[]; start: number; end: number }[] = [];
  /** By line: its delayed results, the workers that have computed since its last call, and the rounds that they have fetched. */
  const kept = new Map(
    lines.map((line) => [
      line,
      { queue: [] as Value[][], computed: new Set<number>(), fetched: workers.map(() => -1) },
    ]),
  );
  let [bytes, begun, delayedUntil] = [0, [...now], 0];

  const timeOf = (value: Value): number => Math.max(0, ...value.filter((event) => typeof event === 'number'));
  const readyAt = (value: Value, worker: number) => (dataflow ? Math.max(begun[worker], timeOf(value)) : now[worker]);

  function linksOf([from, to]: Message): string[] {
    if (network === 'switch') return [`up ${from}`, `down ${to}`];
    const next = (from + ((to - from + n) % n < n / 2 ? 1 : n - 1)) % n;
    return from === to ? [] : [`${from} to ${next}`, ...linksOf([next, to])];
  }

  /** Messages that leave together share their links equally. */
  function durationsOf(messages: readonly Message[], each: number): number[] {
    bytes += each * messages.length;
    const load = (link: string) => messages.filter((message) => linksOf(message).includes(link)).length;
    return messages.map((message) => each * Math.max(...linksOf(message).map(load)));
  }

  function firstFree(needs: readonly string[], ready: number, duration: number): number {
    const others = bookings.filter(({ holds, start, end }) => end > start && holds.some((one) => needs.includes(one)));
    const isFree = (at: number) =>
      duration === 0 || others.every(({ start, end }) => end <= at || start >= at + duration);
    return Math.min(...[ready, ...others.map(({ end }) => end)].filter((at) => at >= ready && isFree(at)));
  }

  /** Returns when each message arrives, after it has waited for its links. */
  function queued(messages: readonly Message[], each: number, ready: readonly number[]): number[] {
    const durations = durationsOf(messages, each);
    const booked = messages.map((message, k) => {
      const start = firstFree([...linksOf(message), ...message.map((w) => `collective ${w}`)], ready[k], durations[k]);
      return { holds: [...linksOf(message), ...message.map((w) => `message ${w}`)], start, end: start + durations[k] };
    });
    bookings.push(...booked);
    return booked.map(({ end }) => end);
  }

  /** The workers fetch the newest missed mean of each line. Lines take their turn in the order of the text. */
  function download(who: readonly number[], of: readonly Value[]): void {
    for (const line of lines) {
      const { fetched } = kept.get(line)!;
      const wanted = who.flatMap((to) => {
        const missed = of[to].filter((event) => typeof event !== 'number').filter((mean) => mean.line === line);
        const [mean] = missed.sort((a, b) => b.round - a.round);
        return mean && mean.round > fetched[to] ? [{ to, mean }] : [];
      });
      for (const { to, mean } of wanted) fetched[to] = mean.round;
      const sent = wanted
        .map(({ to, mean }, k) => ({ to, mean, from: mean.holders[k % mean.holders.length] }))
        .filter(({ from, to }) => from !== to);
      const asked = (to: number) => ((line as Average).delay ? 0 : dataflow ? begun[to] : now[to]);
      const ready = sent.map(({ to, mean }) => Math.max(mean.end, asked(to)));
      const messages = sent.map(({ from, to }): Message => [from, to]);
      const ends = queued(messages, sent[0]?.mean.size ?? 0, ready);
      for (const [k, { to }] of sent.entries()) now[to] = Math.max(now[to], ends[k]);
    }
  }

  function exchange(messages: readonly Message[], of: readonly Value[], keepsOwn: boolean): Value[] {
    download([...new Set(messages.map(([from]) => from))], of);
    const ready = messages.map(([from]) => readyAt(of[from], from));
    const ends = dataflow ? queued(messages, size, ready) : durationsOf(messages, size).map((ms, k) => ready[k] + ms);
    return workers.map((worker) => {
      const arrivals = ends.filter((_, k) => messages[k][1] === worker);
      if (!dataflow) now[worker] = Math.max(now[worker], ...arrivals);
      return keepsOwn ? [...of[worker], ...arrivals] : arrivals;
    });
  }

  /** The duration of a collective, as the sum of its rounds of messages. `up` and `back` are sizes. */
  function collectiveTime(ranks: readonly number[], up: number, back: number, isGather: boolean): number {
    const round = (messages: readonly Message[], each: number) => Math.max(0, ...durationsOf(messages, each));
    const [server, ...clients] = ranks;
    if (algorithm === 'parameterServer') {
      const [pushes, pulls] = [clients.map((w): Message => [w, server]), clients.map((w): Message => [server, w])];
      return round(pushes, up) + round(pulls, back);
    }
    const circle = ranks.map((from, k): Message => [from, ranks[(k + 1) % ranks.length]]);
    const rounds = Array.from({ length: (isGather ? 1 : 2) * clients.length });
    return rounds.reduce<number>((sum) => sum + round(circle, isGather ? up : up / ranks.length), 0);
  }

  function collective(line: Line, of: readonly Value[], step: number): Value[] {
    const { among = n, group = 1, silent, delay = 0, deadline, only, compressed, reply } = line as Average;
    const keyOf = (worker: number) => `${Math.floor(worker / among)} ${(worker + step) % group}`;
    const groups = [...new Set(workers.map(keyOf))].map((key) => workers.filter((worker) => keyOf(worker) === key));
    const willing = workers.filter((worker) => !silent || (worker + step) % silent !== 0);
    const whole = only ? size / 2 : size;
    const up = compressed ? whole / 2 : whole;
    const back = reply ? whole / 2 : up;
    download(willing, of);
    const result = only && !delay ? [...of] : nothing();
    const [ends, senders] = [workers.map(() => 0), new Set<number>()];
    for (const members of groups) {
      const ready = new Map(members.filter((w) => willing.includes(w)).map((w) => [w, readyAt(of[w], w)]));
      const limit = Math.min(...ready.values()) + (deadline ?? Infinity);
      const own = [...ready.keys()].filter((worker) => ready.get(worker)! <= limit);
      for (const [worker, at] of ready) if (at > limit && at === now[worker]) now[worker] = limit;
      if (own.length === 0) continue;
      // The server of all workers is rank 0. Some workers count as so many clients beside it.
      const hasServer = algorithm === 'parameterServer' && groups.length === 1;
      const duration = collectiveTime(
        hasServer ? workers.slice(0, own.length + 1) : own,
        up,
        back,
        line.call === 'gather',
      );
      const needs = own.flatMap((worker) => [`collective ${worker}`, `message ${worker}`]);
      const start = firstFree(needs, Math.max(Math.min(limit, Math.max(...ready.values())), delayedUntil), duration);
      const end = start + duration;
      bookings.push({ holds: own.map((worker) => `collective ${worker}`), start, end });
      const missed = { line, end, round: step, holders: hasServer ? [0] : own, size: back };
      for (const worker of members) {
        ends[worker] = end;
        result[worker] = [...result[worker], end, ...(own.includes(worker) ? [] : [missed])];
      }
      for (const worker of own) senders.add(worker);
    }
    const { queue, computed } = kept.get(line)!;
    const listening = workers.filter((worker) => computed.has(worker) && !senders.has(worker));
    computed.clear();
    if (delay === 0) {
      if (!dataflow) for (const worker of workers) now[worker] = Math.max(now[worker], ends[worker]);
      return result;
    }
    if (!dataflow) delayedUntil = Math.max(delayedUntil, ...ends);
    queue.push(result);
    if (queue.length <= delay) return only ? [...of] : nothing();
    const due = queue.shift()!;
    const arrived = workers.map((worker) => [...(only ? of[worker] : []), ...due[worker]]);
    if (dataflow) return arrived;
    for (const worker of workers) now[worker] = Math.max(now[worker], timeOf(due[worker]));
    download(listening, arrived);
    return arrived;
  }

  function run(line: Line, step: number): Value[] {
    const of = values[line.from];
    const from = (shifts: readonly number[]) =>
      workers.flatMap((to) => shifts.map((shift): Message => [(to + shift) % n, to]));
    switch (line.call) {
      case 'add':
        return workers.map((worker) => [...new Set([...of[worker], ...values[line.other][worker]])]);
      case 'gradientAt': {
        const computing = workers.slice(line.first);
        download(computing, of);
        for (const worker of computing) {
          now[worker] = Math.max(now[worker], dataflow ? timeOf(of[worker]) : 0) + computeTimes[worker];
          for (const { computed } of kept.values()) computed.add(worker);
        }
        return workers.map((worker) => (worker < line.first ? values[line.to][worker] : [now[worker]]));
      }
      case 'mix':
      case 'push':
        return exchange(from(network === 'ring' ? [1, n - 1] : workers.slice(1)), of, true);
      case 'receive':
        return exchange(from([line.shift]), of, false);
      default:
        return collective(line, of, step);
    }
  }

  for (let step = 0; step < steps; step++) {
    begun = [...now];
    for (const line of lines) if (step % line.period === 0) values[line.to] = run(line, step);
  }
  return { ms: Math.max(...now, ...(dataflow ? values.x.map(timeOf) : [])), MB: bytes };
}
