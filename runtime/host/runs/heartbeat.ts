/** What the process of a run writes while it lives. Readers decide from it whether the run is alive, without a signal. */
import { readFileSync, readlinkSync } from 'node:fs';
import * as v from 'valibot';
import type { UnfinishedRecord } from '../../api/unfinished.ts';
import { decodeRecords } from '../../base/records/decode.ts';

/** ms without a heartbeat after which a process that cannot be looked up counts as dead. */
const TIMEOUT = 60_000;

export const heartbeatSchema = v.object({
  /** ms since 1970 */
  at: v.number(),
  /** Only on Linux. The start time tells a process from a later one with the same id. */
  owner: v.optional(v.object({ system: v.string(), pid: v.number(), startTime: v.string() })),
  progress: v.optional(v.object({ done: v.number(), total: v.number() })),
  /** See `Underway`. `records` are JSON Lines. */
  underway: v.optional(v.object({ runs: v.number(), mayEndEarly: v.boolean(), records: v.string() })),
  /** Whether the file of records still belongs to an earlier attempt, and will be replaced. */
  isBehind: v.optional(v.boolean()),
});

export type Heartbeat = v.InferOutput<typeof heartbeatSchema>;

/** `undefined` if the process has ended, and on systems without `/proc`. */
export function ownerOf(pid: number): Heartbeat['owner'] {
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

export function isAlive(heartbeat: Heartbeat | undefined, now: number): boolean {
  if (!heartbeat) return false;
  const { owner, at } = heartbeat;
  if (owner && owner.system === ownerOf(process.pid)?.system) return ownerOf(owner.pid)?.startTime === owner.startTime;
  return Math.abs(now - at) < TIMEOUT;
}

/** The curves of the trainings in progress. */
export function curvesIn(heartbeat: Heartbeat | undefined): readonly UnfinishedRecord[] {
  try {
    return decodeRecords(heartbeat?.underway?.records ?? '').filter((record) => record.type === 'unfinished');
  } catch {
    return [];
  }
}
