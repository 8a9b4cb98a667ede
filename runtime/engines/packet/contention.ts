/** Tells whether transfers of a finished run competed with each other. Only then do whole packets differ from flits. */
import type { SpannedRun } from '../../api/engine.ts';
import type { Network } from '../../api/network.ts';
import type { WrittenSchedule } from '../../api/schedule.ts';
import type { Traffic } from './traffic.ts';

/** Whether transfers from different interfaces needed the same link or receiving interface at the same time. */
export function hasContention(
  { latency }: Network,
  { pathOf }: WrittenSchedule,
  { nTransfers, sender, receiver }: Traffic,
  { start, finish }: Pick<SpannedRun, 'start' | 'finish'>,
): boolean {
  /** The time at which the last byte of a transfer leaves its source, at the latest. */
  const sentAt = (t: number): number => pathOf(t).reduce((time, link) => time - latency[link], finish[t]);
  /** Per link, and then per receiving interface. */
  const lastUser: number[] = [];
  const meetsLastUser = (t: number, resource: number): boolean => {
    const other = lastUser[resource] ?? t;
    lastUser[resource] = t;
    return sender[other] !== sender[t] && Math.max(start[t], start[other]) < Math.min(sentAt(t), sentAt(other));
  };
  for (let t = 0; t < nTransfers; t++) {
    for (const link of pathOf(t)) if (meetsLastUser(t, link)) return true;
    if (meetsLastUser(t, latency.length + receiver[t])) return true;
  }
  return false;
}
