/**
 * Converts a run of a collective to trace events for Perfetto and chrome://tracing: one process per rank and switch, with one track per
 * outgoing link. Events of a track must not overlap, so a link that messages share has further tracks. The text is returned in pieces,
 * because the trace of a large run exceeds the maximum length of a string.
 */
import type { RunTrace } from '../api/engine.ts';
import type { Network } from '../api/network.ts';
import type { Schedule, WrittenSchedule } from '../api/schedule.ts';
import { COPY } from '../api/schedule.ts';
import { enlarged } from '../base/numbers/enlarged.ts';
import { analyticTrace } from './run-trace.ts';
import { writeSchedule } from './written-schedule.ts';

/** Number of lines per piece. */
const LINES = 1000;

export interface TracedMessages extends RunTrace, Pick<WrittenSchedule, 'transfers' | 'nChunks'> {
  /** B, all chunks together. */
  readonly size: number;
  /** Time that a communication library adds, in s. It is shown before the first message. */
  readonly overhead?: { readonly name: string; readonly time: number };
  /** Replaces the numbers of switches. */
  nameOf?(vertex: number): string | undefined;
}

/** The trace of a schedule in the analytic engine. `size` in B. */
export function chromeTrace(
  network: Network,
  schedule: Schedule,
  size: number,
  title: string,
  switchNames?: readonly string[],
): Iterable<string> {
  const written = writeSchedule(network, schedule);
  const nameOf = (vertex: number): string | undefined => switchNames?.[vertex - network.shape.nRanks];
  return traceEvents({ ...written, ...analyticTrace(network, written, size), size, nameOf }, title);
}

/**
 * Start and end of a message are in whole nanoseconds, because Perfetto rounds `ts` and `dur` to these, each on its own, and messages would
 * overlap.
 */
export function* traceEvents(messages: TracedMessages, title: string): Generator<string, void, void> {
  const { network, time, size, overhead } = messages;
  const { step, src, dst, chunk, count, op } = messages.transfers;
  const holds = createHolds();
  messages.replay(holds.add);
  const chunkSize = size / messages.nChunks;

  yield `{"displayTimeUnit":"ns","otherData":${JSON.stringify({ title, size, time })},"traceEvents":[`;
  let lines: string[] = [];
  let separator = '\n';
  const piece = (): string => {
    const text = lines.map((line, i) => (i === 0 ? separator : ',\n') + line).join('');
    if (lines.length > 0) separator = ',\n';
    lines = [];
    return text;
  };
  for (const name of namesOf(messages)) {
    lines.push(JSON.stringify(name));
    if (lines.length === LINES) yield piece();
  }
  const { nLinks } = network.shape;
  if (overhead) {
    const [pid, { name }] = [network.outStart.length - 1, overhead];
    lines.push(JSON.stringify({ ph: 'M', pid, name: 'process_name', args: { name } }));
    lines.push(JSON.stringify({ ph: 'X', pid, tid: 0, name, ts: 0, dur: nanoseconds(overhead.time) / 1e3 }));
  }
  /** Per link and track: the end of its last event, in ns. */
  const tracks = Array.from(network.from, () => [0]);
  const inOrder = Int32Array.from({ length: holds.n }, (_, i) => i).sort((a, b) => holds.starts[a] - holds.starts[b]);
  for (const i of inOrder) {
    const [link, t] = [holds.links[i], holds.transfers[i]];
    const [start, end] = [nanoseconds(holds.starts[i]), nanoseconds(holds.ends[i])];
    let track = tracks[link].findIndex((busyUntil) => busyUntil <= start);
    if (track < 0) {
      track = tracks[link].length;
      lines.push(JSON.stringify(trackName(messages, link, track)));
    }
    tracks[link][track] = end;
    const chunks = count[t] === 1 ? `${chunk[t]}` : `${chunk[t]}-${chunk[t] + count[t] - 1}`;
    const name = `${op[t] === COPY ? 'copy' : 'reduce'} ${chunks} to ${vertexName(messages, dst[t])}`;
    const args = JSON.stringify({ from: src[t], to: dst[t], step: step[t], bytes: count[t] * chunkSize });
    lines.push(
      `{"ph":"X","pid":${network.from[link]},"tid":${track * nLinks + link + 1},"name":${JSON.stringify(name)},"cat":"message","ts":${micro(start)},"dur":${micro(end - start)},"args":${args}}`,
    );
    if (lines.length >= LINES) yield piece();
  }
  yield `${piece()}\n]}\n`;
}

const nanoseconds = (seconds: number): number => Math.round(seconds * 1e9);
const micro = (ns: number): string => `${Math.floor(ns / 1e3)}.${String(ns % 1e3).padStart(3, '0')}`;
const vertexName = ({ network: { shape }, nameOf }: TracedMessages, vertex: number): string =>
  vertex < shape.nRanks ? `rank ${vertex}` : (nameOf?.(vertex) ?? `switch ${vertex - shape.nRanks}`);

/** Names of processes and lines, which Perfetto sorts by number. */
function* namesOf(messages: TracedMessages): Generator<object, void, void> {
  const { from, outStart } = messages.network;
  for (let vertex = 0; vertex < outStart.length - 1; vertex++) {
    yield { ph: 'M', pid: vertex, name: 'process_name', args: { name: vertexName(messages, vertex) } };
    yield { ph: 'M', pid: vertex, name: 'process_sort_index', args: { sort_index: vertex } };
  }
  for (let link = 0; link < from.length; link++) yield trackName(messages, link, 0);
}

function trackName(messages: TracedMessages, link: number, track: number): object {
  const { shape, from, to } = messages.network;
  const name = `to ${vertexName(messages, to[link])}${track > 0 ? ` (${track + 1})` : ''}`;
  return { ph: 'M', pid: from[link], tid: track * shape.nLinks + link + 1, name: 'thread_name', args: { name } };
}

/** Arrays that grow, with 24 bytes per message and link. */
function createHolds() {
  const holds = {
    n: 0,
    links: new Int32Array(1024),
    transfers: new Int32Array(1024),
    starts: new Float64Array(1024),
    ends: new Float64Array(1024),
    add: (link: number, transfer: number, start: number, end: number): void => {
      if (holds.n === holds.links.length) {
        holds.links = enlarged(holds.links);
        holds.transfers = enlarged(holds.transfers);
        holds.starts = enlarged(holds.starts);
        holds.ends = enlarged(holds.ends);
      }
      holds.links[holds.n] = link;
      holds.transfers[holds.n] = transfer;
      holds.starts[holds.n] = start;
      holds.ends[holds.n++] = end;
    },
  };
  return holds;
}
