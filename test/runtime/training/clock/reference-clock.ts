/**
 * A second implementation of docs/reference/timing.md. It shares no code with the clock or the engines, and is written
 * to be checked by eye: every message is routed over named links, every value is the set of all events that it depends
 * on, and nothing is merged or cached. Times are in ms and sizes in MB.
 */
import { failingWorker, type ScriptedFailures, withRollbacks } from './reference-failures.ts';
import { type Cables, EPSILON, type Message, referenceNetwork, ringFlows, serverFlows } from './reference-network.ts';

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

/** `to = call(from)`, whenever `period` divides `step + offset`. */
export type Line = { readonly to: Name; readonly from: Name; readonly period: number; readonly offset?: number } & (
  | { readonly call: 'add'; readonly other: Name }
  /** Only the workers from `first` on compute. */
  | { readonly call: 'gradientAt'; readonly first: number }
  | { readonly call: 'mix' | 'push' | 'gather' }
  | { readonly call: 'receive'; readonly shift: number }
  | Average
);

export interface Scenario extends Cables {
  readonly algorithm: 'ring' | 'parameterServer';
  readonly dataflow: boolean;
  /** By worker. */
  readonly computeTimes: readonly number[];
  readonly size: number;
  readonly steps: number;
  readonly lines: readonly Line[];
  readonly failures?: ScriptedFailures;
  /** For built-in methods, which download nothing: the workers of each step, and how many of them are not waited for. */
  readonly clients?: readonly (readonly number[])[];
  readonly backups?: number;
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
/** The duration from a start. */
type Timer = (start: number) => number;

export function simulate(scenario: Scenario) {
  const { network, algorithm, dataflow, computeTimes, size, steps, lines, failures, clients, backups } = scenario;
  const n = computeTimes.length;
  const workers = [...computeTimes.keys()];
  const { linksOf, speedOf, integrate, flowTime } = referenceNetwork(scenario, n);
  const machines = workers.map(() => failingWorker(failures));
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
  const readyAt = (value: Value, worker: number) =>
    Math.max(dataflow ? Math.max(begun[worker], timeOf(value)) : now[worker], machines[worker].downUntil);

  function stop(worker: number, at: number): void {
    machines[worker].stop(at);
    now[worker] = at;
  }

  /** Messages that leave together share their links equally. */
  function durationsOf(messages: readonly Message[], each: number): Timer[] {
    bytes += each * messages.length;
    const load = (link: string) => messages.filter((message) => linksOf(message).includes(link)).length;
    return messages.map(
      (message) => (start) =>
        integrate(
          start,
          (time) => each * Math.max(...linksOf(message).map((link) => load(link) / speedOf(link, time))),
        ),
    );
  }

  function firstFree(needs: readonly string[], ready: number, duration: Timer): number {
    const others = bookings.filter(({ holds, start, end }) => end > start && holds.some((one) => needs.includes(one)));
    const isFree = (at: number, length = duration(at)) =>
      length === 0 || others.every(({ start, end }) => end <= at + EPSILON || start >= at + length - EPSILON);
    return [ready, ...others.map(({ end }) => end)].sort((a, b) => a - b).find((at) => at >= ready && isFree(at))!;
  }

  /** Returns when each message arrives, after it has waited for its links. */
  function queued(messages: readonly Message[], each: number, ready: readonly number[]): number[] {
    const durations = durationsOf(messages, each);
    const booked = messages.map((message, k) => {
      const start = firstFree([...linksOf(message), ...message.map((w) => `collective ${w}`)], ready[k], durations[k]);
      return {
        holds: [...linksOf(message), ...message.map((w) => `message ${w}`)],
        start,
        end: start + durations[k](start),
      };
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
        .filter(({ to }) => machines[to].downUntil <= now[to])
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
    for (const [from] of messages) now[from] = Math.max(now[from], machines[from].downUntil);
    const ready = messages.map(([from]) => readyAt(of[from], from));
    const ends = dataflow
      ? queued(messages, size, ready)
      : durationsOf(messages, size).map((ms, k) => ready[k] + ms(ready[k]));
    return workers.map((worker) => {
      const arrivals = ends.filter((_, k) => messages[k][1] === worker);
      if (!dataflow) now[worker] = Math.max(now[worker], ...arrivals);
      return keepsOwn ? [...of[worker], ...arrivals] : arrivals;
    });
  }

  /** The server of all workers is rank 0. Unless all others send, its own worker is a client beside it. */
  function withServer(senders: readonly number[]): readonly number[] {
    if (workers.slice(1).every((worker) => senders.includes(worker))) return workers;
    return [0, ...senders.map((worker) => worker || 0.5)];
  }

  function collective(line: Line, of: readonly Value[], step: number): Value[] {
    const { among = n, group = 1, silent, delay = 0, deadline, only, compressed, reply } = line as Average;
    const keyOf = (worker: number) => `${Math.floor(worker / among)} ${(worker + step) % group}`;
    const groups = [...new Set(workers.map(keyOf))].map((key) => workers.filter((worker) => keyOf(worker) === key));
    const willing = (clients?.[step] ?? workers)
      .filter((worker) => !silent || (worker + step) % silent !== 0)
      .filter((worker) => !backups || machines[worker].downUntil <= Math.max(...now));
    const whole = only ? size / 2 : size;
    const up = compressed ? whole / 2 : whole;
    const back = reply ? whole / 2 : up;
    download(willing, of);
    const result = only && !delay ? [...of] : nothing();
    const [ends, senders] = [workers.map(() => 0), new Set<number>()];
    const hasServer = algorithm === 'parameterServer' && groups.length === 1;
    const planned = groups.flatMap((members) => {
      const ready = new Map(members.filter((w) => willing.includes(w)).map((w) => [w, readyAt(of[w], w)]));
      const limit = Math.min(...ready.values()) + (deadline ?? Infinity);
      const own = [...ready.keys()].filter((worker) => ready.get(worker)! <= limit + EPSILON);
      for (const [worker, at] of ready) if (!own.includes(worker) && at === now[worker]) stop(worker, limit);
      if (own.length === 0) return [];
      const flows =
        algorithm === 'ring'
          ? ringFlows(own, up, line.call === 'gather')
          : serverFlows(hasServer ? withServer(own) : own, up, back);
      const links = new Set(flows.flatMap(({ message }) => linksOf(message)));
      return [{ members, own, flows, links, ready: Math.min(limit, Math.max(...ready.values())) }];
    });
    const users = (link: string): number => planned.filter(({ links }) => links.has(link)).length;
    for (const { members, own, flows, ready } of planned) {
      for (const flow of flows) bytes += flow.size;
      const isInterpolated = algorithm === 'parameterServer' && up !== back;
      const duration: Timer = (at) =>
        isInterpolated ? integrate(at, (time) => flowTime(flows, time, users, true)) : flowTime(flows, at, users);
      const needs = own.flatMap((worker) => [`collective ${worker}`, `message ${worker}`]);
      const start = firstFree(needs, Math.max(ready, delayedUntil), duration);
      const end = start + duration(start);
      bookings.push({ holds: own.map((worker) => `collective ${worker}`), start, end });
      const missed = { line, end, round: step, holders: hasServer ? [0] : own, size: back };
      for (const worker of members) {
        ends[worker] = end;
        result[worker] = [...result[worker], end, ...(own.includes(worker) || clients || backups ? [] : [missed])];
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
        const computing = clients?.[step] ?? workers.slice(line.first);
        download(computing, of);
        for (const worker of computing) {
          now[worker] = machines[worker].compute(
            Math.max(now[worker], dataflow ? timeOf(of[worker]) : 0),
            computeTimes[worker],
          );
          for (const { computed } of kept.values()) computed.add(worker);
        }
        if (backups) {
          const end = computing.map((worker) => now[worker]).sort((a, b) => b - a)[backups];
          for (const worker of computing) if (now[worker] > end) stop(worker, end);
        }
        return workers.map((worker) => (worker < line.first ? values[line.to][worker] : [now[worker]]));
      }
      case 'mix':
      case 'push':
        // The senders of a mean serve its downloads in turn: here in the order of the workers, else of their messages.
        if (line.call === 'mix' && !dataflow) download(workers, of);
        return exchange(from(network === 'ring' ? [1, n - 1] : workers.slice(1)), of, true);
      case 'receive':
        return exchange(from([line.shift]), of, false);
      default:
        return collective(line, of, step);
    }
  }

  function runStep(step: number): void {
    begun = [...now];
    for (const line of lines) if ((step + (line.offset ?? 0)) % line.period === 0) values[line.to] = run(line, step);
  }

  if (failures?.rollbacks) {
    const ms = withRollbacks(failures, steps, (step, start, isRepeated) => {
      const before = bytes;
      now.fill(start);
      bookings.length = 0;
      runStep(step);
      if (isRepeated) bytes = before;
      return Math.max(...now);
    });
    return { ms, MB: bytes };
  }
  for (let step = 0; step < steps; step++) runStep(step);
  return { ms: Math.max(...now, ...(dataflow ? values.x.map(timeOf) : [])), MB: bytes };
}
