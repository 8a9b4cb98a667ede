/** What the lines of any program tell about the ranks of a run and their hosts, also without a list of devices. */
import { USUAL_PER_HOST } from './gpu-facts.ts';
import { launchedHosts } from './launched-hosts.ts';
import { allInfo, type LogLine } from './log-line.ts';

export interface Ranks {
  /** Absent if the log does not tell. */
  readonly hosts?: 'one' | 'several';
  /** The most that a line names. */
  readonly nRanks?: number;
  /** The highest in the list of devices. */
  readonly lastRank: number;
  /** Ranks whose watchdog says that they wait in a collective. */
  readonly nWaiting: number;
  /** The highest that a channel names. */
  readonly lastPeer: number;
}

const RANK = /\brank (\d+) nranks (\d+) cudaDev (\d+)/;
const WORLD = /\b(?:nranks|world[_ ]size)[ =:]+(\d+)/i;
/** Tests of NICs make the ranks of one host use them. */
const NICS_INSIDE = /NCCL_(?:SHM_DISABLE|NET_DISABLE_INTRA)(?:=| set .*to )1/;

export function ranksIn(lines: readonly LogLine[]): Ranks {
  const mostOf = (form: RegExp): number =>
    lines.reduce((most, { text }) => Math.max(most, ...(form.exec(text)?.slice(1).map(Number) ?? [])), 0);
  const nRanks = mostOf(WORLD) || undefined;
  return {
    hosts: hostsIn(lines, nRanks),
    nRanks,
    lastRank: mostOf(/\bRank\s+(\d+) (?:Group +0 )?Pid/),
    nWaiting: new Set(lines.flatMap(({ text }) => /Rank (\d+)\] Watchdog caught/.exec(text)?.[1] ?? [])).size,
    lastPeer: mostOf(/ : (\d+)\[\w+\] -> (\d+)\[/),
  };
}

/** Launchers of trainings write a log for each host, so that one name does not mean one host. */
function hostsIn(lines: readonly LogLine[], nRanks: number | undefined): Ranks['hosts'] {
  const has = (form: RegExp): boolean => lines.some(({ text }) => form.test(text));
  const counted = lines.flatMap(({ text }) => /(?:\bnNodes |--(?:nnodes|num_nodes)[ =])(\d+)/.exec(text)?.[1] ?? []);
  const names = new Set(lines.flatMap(({ host }) => host || []));
  const addresses = new Set(allInfo(lines, /^Bootstrap ?: Using \S*?:([\d.]+)</, ([, at]) => at).map((a) => a.value));
  if (names.size > 1 || counted.some((count) => Number(count) > 1)) return 'several';
  if (counted.length > 0) return 'one';
  if (lines.some(({ text }) => launchedHosts(text).areSeveral)) return 'several';
  const ranks = allInfo(lines, RANK, (match) => match.slice(1).map(Number)).filter(({ value }) => value[1] === nRanks);
  const nDevices = new Set(ranks.map(({ value: [, , device] }) => device)).size;
  const peers = lines.flatMap(({ text }) => /[Cc]onnect to ([\d.]+)</.exec(text)?.[1] ?? []);
  const isOther = (peer: string): boolean =>
    addresses.size > 0 && !addresses.has(peer) && !/^(?:127|172\.17)\./.test(peer);
  if (addresses.size > 1 || peers.some(isOther)) return 'several';
  if (nDevices === nRanks || has(/init_method=tcp:\/\/(?:127\.0\.0\.1|localhost)|\s--standalone/)) return 'one';
  if ((nRanks ?? 0) > USUAL_PER_HOST || (has(/ via NET\/|Got completion|ibv_modify_qp/) && !has(NICS_INSIDE)))
    return 'several';
  if (ranks.some(({ value: [rank, , device] }) => rank > device && device > 0)) return 'several';
  // A host with ranks on others has channels to them.
  return has(/ via (?:P2P|SHM|direct shared)/) ? 'one' : undefined;
}
