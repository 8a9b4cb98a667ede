/** The links and interfaces of a run for the audit, with their capacities from the topology and its list of faults. */

import { memoized } from '../../../../runtime/operations/train/memoized.ts';
import type { NetworkHistory } from '../../../../runtime/operations/train/network-history.ts';
import type { AuditedLink } from './physics.ts';

interface NetworkLink extends AuditedLink {
  /** B/s in an interval. */
  meanBandwidth(start: number, end: number): number;
  /** The interfaces at its ends that a transfer between these ranks uses. Their capacity is in s instead of B. */
  interfacesOf(senders: readonly number[], receivers: readonly number[]): readonly AuditedLink[];
}

export interface AuditedNetwork {
  /** Whether ranks pass on the messages of others, which needs no interface. */
  readonly ranksForward: boolean;
  /** `undefined` for an id that is no link. */
  linkOf(id: number): NetworkLink | undefined;
}

export function auditedNetwork({ first, phases, changes, faults, ids }: NetworkHistory): AuditedNetwork {
  const { interfaces, latency, shape } = first.network;
  const begins = [0, ...changes];
  const portOf = memoized(
    (name: string): AuditedLink => ({ name, from: '', to: '', latency: 0, capacityUntil: (time) => interfaces * time }),
  );

  function linkOf(id: number): NetworkLink | undefined {
    const resource = id < ids.count ? ids.resourceOf(id) : undefined;
    if (resource?.kind !== 'link') return undefined;
    const { link, from, to, besideRank } = resource;
    const bandwidths = phases.map(({ cabling }, phase) => {
      const own =
        cabling === first ? link : cabling?.network.from.findIndex((_, i) => ids.ofLink(cabling.network, i) === link);
      return faults
        .filter((fault) => (fault.from === from && fault.to === to) || (fault.from === to && fault.to === from))
        .filter(({ after, until }) => after <= begins[phase] && begins[phase] < until)
        .reduce((rate, { speed }) => rate * speed, cabling?.network.bandwidth[own ?? -1] ?? 0);
    });
    const capacityIn = (start: number, end: number): number =>
      bandwidths.reduce((sum, rate, phase) => {
        const span = Math.min(end, changes[phase] ?? Infinity) - Math.max(start, begins[phase]);
        return rate > 0 && span > 0 ? sum + rate * span : sum;
      }, 0);
    const machine = (vertex: number): string => `${vertex}${vertex === besideRank ? "'" : ''}`;
    return {
      name: `link ${machine(from)} → ${machine(to)}`,
      from: `${from}`,
      to: `${to}`,
      latency: latency[link],
      capacityUntil: (time) => capacityIn(0, time),
      meanBandwidth: (start, end) => (end > start ? capacityIn(start, end) / (end - start) : 0),
      interfacesOf: (senders, receivers) =>
        interfaces === 0
          ? []
          : [
              ...(senders.includes(from) ? [portOf(`the sending interface of ${machine(from)}`)] : []),
              ...(receivers.includes(to) ? [portOf(`the receiving interface of ${machine(to)}`)] : []),
            ],
    };
  }
  return { ranksForward: shape.nSwitches === 0 && !shape.complete, linkOf: memoized(linkOf) };
}
