/** What the process of a run writes while it lives. Readers decide from it whether the run is alive, without a signal. */
import { readFileSync, readlinkSync } from 'node:fs';
import * as v from 'valibot';
import type { UnfinishedRecord } from '../../api/unfinished.ts';
import { decodeRecords } from '../../base/records/decode.ts';
import { hasEnded, processNameOf } from '../process/process-name.ts';
import { processStartOf } from '../process/process-start.ts';

/** ms without a heartbeat after which a process that cannot be looked up counts as dead. */
const TIMEOUT = 60_000;
/** ms by which a process and its system can disagree about its start. */
const START_TOLERANCE = 5000;

export const heartbeatSchema = v.object({
  /** ms since 1970 */
  at: v.number(),
  /** Only on Linux. The start time tells a process from a later one with the same id. */
  owner: v.optional(v.object({ system: v.string(), pid: v.number(), startTime: v.string() })),
  /** Instead of `owner` on other systems. `startedAt` is in ms since 1970. */
  writer: v.optional(
    v.object({ name: v.pipe(v.string(), v.regex(/^[\w-]*~[1-9]\d*$/)), platform: v.string(), startedAt: v.number() }),
  ),
  progress: v.optional(v.object({ done: v.number(), total: v.number() })),
  /** See `Underway`. `records` are JSON Lines. */
  underway: v.optional(v.object({ runs: v.number(), mayEndEarly: v.boolean(), records: v.string() })),
  /** Whether the file of records still belongs to an earlier attempt, and will be replaced. */
  isBehind: v.optional(v.boolean()),
});

export type Heartbeat = v.InferOutput<typeof heartbeatSchema>;

/** `undefined` if the process has ended, and on systems without `/proc`. */
function ownerOf(pid: number): Heartbeat['owner'] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The fields after the command's name: the state is the first, the start time the twentieth.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const system = `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()} ${readlinkSync('/proc/self/ns/pid')}`;
    return fields[0] === 'Z' ? undefined : { system, pid, startTime: fields[19] };
  } catch {
    return undefined;
  }
}

/** The fields that identify this process, or a child that it has started `now`. */
export function identityOf(pid: number, now: number): Pick<Heartbeat, 'owner' | 'writer'> {
  const owner = ownerOf(pid);
  const startedAt = pid === process.pid ? performance.timeOrigin : now;
  return owner ? { owner } : { writer: { name: processNameOf(pid), platform: process.platform, startedAt } };
}

/** A process of this machine is looked up, so that neither its suspension nor a change of the clock matters. */
export function isAlive(heartbeat: Heartbeat | undefined, now: number): boolean {
  if (!heartbeat) return false;
  const { owner, writer, at } = heartbeat;
  if (owner && owner.system === ownerOf(process.pid)?.system) return ownerOf(owner.pid)?.startTime === owner.startTime;
  const isRecent = Math.abs(now - at) < TIMEOUT;
  // Windows and its Linux subsystem have the same host name, but separate processes.
  if (writer?.platform !== process.platform) return isRecent;
  const isGone = hasEnded(writer.name);
  if (isGone === undefined) return isRecent;
  return !isGone && (isRecent || !isIdReused(writer, at));
}

/** By process and heartbeat, because followers ask ten times a second. */
const starts = new Map<string, number | undefined>();

function isIdReused({ name, startedAt }: NonNullable<Heartbeat['writer']>, beatAt: number): boolean {
  const key = `${name} ${beatAt}`;
  if (!starts.has(key)) starts.set(key, processStartOf(Number(name.split('~')[1])));
  return (starts.get(key) ?? startedAt) > startedAt + START_TOLERANCE;
}

/** The curves of the trainings in progress. */
export function curvesIn(heartbeat: Heartbeat | undefined): readonly UnfinishedRecord[] {
  try {
    return decodeRecords(heartbeat?.underway?.records ?? '').filter((record) => record.type === 'unfinished');
  } catch {
    return [];
  }
}
