/**
 * Times the collectives of one message: for the ranks that take part, on the network as it is while they run. Results
 * are cached by placement and link faults, which is everything that a simulation reads.
 */
import type { LinkFault } from '../../api/routing.ts';
import type { CollectiveMessage, CollectiveTraffic, Reduction } from '../../api/traffic.ts';
import { createLruCache } from '../../base/numbers/lru-cache.ts';
import { durationOver, phaseAt } from '../../training/clock/phases.ts';
import { kindContent } from '../content-id.ts';
import { type Cabling, faultsFrom, type NetworkHistory, renumberedFaults, required } from './network-history.ts';
import { type Placement, type Placing, placeAll, placeGroups, placeRound } from './placements.ts';
import { type Bucket, bucketsOf, type MeasuredReduction, type ReductionParts, timeBucket } from './reduction-times.ts';
import { subnetworksOf } from './subnetwork.ts';
import { withFaults } from './unlisted-kinds.ts';

export interface CollectiveParts extends Placing, Pick<ReductionParts, 'overlap' | 'runAllReduce'> {
  readonly history: NetworkHistory;
  /** Receive the algorithms that ran if these are not the named one, and sentences for the results. */
  readonly chosen: Set<string>;
  readonly notes: Set<string>;
}

/** Limits of the caches: characters in the keys of simulations, and sets of senders. */
const MAX_KEY_LENGTHS = 2 ** 24;
const MAX_SENDER_SETS = 1000;

const ROUNDING = 1e-9;
const NEVER: MeasuredReduction = { time: Infinity, bytes: 0 };

const INTERPOLATED =
  'the network changed during a collective, whose time is interpolated between its times before and after the change';
const SHARED_LINKS =
  'groups that use the same link each get an equal share of it, even while the others are not sending';

export function collectiveTimes(parts: CollectiveParts, message: CollectiveMessage): CollectiveTraffic {
  const { catalog, history, algorithm, runAllReduce, chosen, notes } = parts;
  const { first, phases, changes } = history;
  const { nRanks } = first.network.shape;
  const buckets = bucketsOf(message, nRanks, parts.overlap);
  const simulations = createLruCache<MeasuredReduction & { weight: number }>(MAX_KEY_LENGTHS, ({ weight }) => weight);
  const bySenders = createLruCache<readonly (readonly Reduction[])[]>(MAX_SENDER_SETS, () => 1);

  function simulate(placement: Placement, bucket: Bucket, faults: readonly LinkFault[]): MeasuredReduction {
    const { algorithm: used, groups, substitution, engine = parts.spec.engine } = placement;
    const topology = withFaults(placement.topology, renumberedFaults(faults, placement.numberOf));
    const key = [bucket.size, bucket.sending.isGathered, groups?.size, kindContent(used), kindContent(topology)].join();
    return simulations.get(key, () => {
      const spec = { ...parts.spec, engine, topology, algorithm: used, ...(groups && { groups }) };
      const found = timeBucket(catalog, bucket, { nRanks: placement.nRanks, spec, runAllReduce });
      const isCut = !found.ok && found.failure.code === 'topology/disconnected' && faults.length > 0;
      const measured = isCut ? NEVER : required(found);
      const ran = substitution ? used.label : measured.chosen;
      if (ran) chosen.add(ran);
      for (const note of substitution ? [substitution] : (measured.notes ?? [])) notes.add(note);
      return { ...measured, weight: key.length };
    });
  }

  function reductionsOf(place: (cabling: Cabling) => Placement): readonly Reduction[] {
    const placementOn = memoized(place);
    let healthy: MeasuredReduction;
    return buckets.map((bucket, i) => {
      // Consecutive layers usually have the same size, and the key of a simulation is slow to build.
      if (i === 0 || !isSameMessage(bucket, buckets[i - 1])) healthy = simulate(placementOn(first), bucket, []);
      const { time, bytes, isComposite } = healthy;
      if (history.isHealthy) return { time, bytes, left: bucket.left };
      /** As if the phase lasted forever. */
      const timeIn = memoized((phase: number): number => {
        const { cabling, faults } = phases[phase];
        const found = cabling ? simulate(placementOn(cabling), bucket, faults).time : Infinity;
        // Faults select another event loop, which rounds differently.
        return Math.abs(found - time) <= ROUNDING * time ? time : found;
      });
      const timeFrom = (start: number): number => {
        const phase = phaseAt(changes, start);
        let duration = durationOver(changes, start, timeIn);
        if (duration !== timeIn(phase)) {
          const { cabling } = phases[phase];
          if (cabling && !isComposite && phases[phaseAt(changes, start + duration)].cabling === cabling) {
            duration = simulate(placementOn(cabling), bucket, faultsFrom(history.faults, start)).time;
          } else notes.add(INTERPOLATED);
        }
        if (duration === Infinity) throw history.disconnected('the workers of a collective');
        return duration;
      };
      return { time, bytes, left: bucket.left, timeFrom };
    });
  }

  /** Each group is simulated on its own, with its shares of the links. */
  function apart(groups: readonly (readonly number[])[]) {
    const placementsOn = memoized((cabling: Cabling) => placeGroups(parts, cabling, groups, message.sending.size));
    const placements = placementsOn(first);
    return {
      times: placements.map((one, k) => (one ? reductionsOf((cabling) => placementsOn(cabling)[k] as Placement) : [])),
      /** Must be called if the times are used. */
      noteSharing(): void {
        if (placements.some((one) => one?.sharesLinks)) notes.add(SHARED_LINKS);
      },
    };
  }

  /** One simulation of all groups gives the time of the slowest. Groups on faster or faulty links get their own. */
  function together(groups: readonly (readonly number[])[]): readonly (readonly Reduction[])[] {
    const placement = { ...placeAll(parts, first), groups: { size: groups[0].length } };
    const areAlike = first.isCluster || subnetworksOf(first.network).isUniform;
    const joint = buckets.map((bucket) => simulate(placement, bucket, []));
    const separate = areAlike && history.isHealthy ? undefined : apart(groups);
    const slowest = buckets.map((_, i) => separate?.times.reduce((most, own) => Math.max(most, own[i].time), 0) ?? 0);
    return groups.map((_, group) =>
      buckets.map(({ left }, i) => {
        const own = separate?.times[group][i];
        const isFaster = own && !areAlike && own.time < Math.min(slowest[i], joint[i].time) * (1 - ROUNDING);
        if (isFaster) separate.noteSharing();
        const time = isFaster ? own.time : joint[i].time;
        const timeFrom = (start: number): number => {
          const found = own?.timeFrom?.(start) ?? time;
          if (found === own?.time) return time;
          separate?.noteSharing();
          return found;
        };
        return { time, bytes: group === 0 ? joint[i].bytes : 0, left, ...(own?.timeFrom && { timeFrom }) };
      }),
    );
  }

  const isSymmetric = history.isHealthy && subnetworksOf(first.network).isSymmetric;
  const keyOf = (senders: readonly number[]): string => (isSymmetric ? `${senders.length}` : senders.join());
  const roundOf = (senders: readonly number[]) => reductionsOf((cabling) => placeRound(parts, cabling, senders));
  const byCount: (readonly Reduction[])[] = [];

  return {
    servers: algorithm.descriptor.servers?.(algorithm.values, nRanks),
    among(senders) {
      if (!isSymmetric && senders.length < nRanks) return bySenders.get(senders.join(), () => [roundOf(senders)])[0];
      byCount[senders.length] ??= roundOf(senders);
      return byCount[senders.length];
    },
    inGroups: (groups, isRegular) =>
      bySenders.get(isRegular ? `blocks ${groups.length}` : `groups ${groups.map(keyOf).join(';')}`, () => {
        if (isRegular) return together(groups);
        const { times, noteSharing } = apart(groups);
        noteSharing();
        return times;
      }),
  };
}

const isSameMessage = (one: Bucket, other: Bucket): boolean => one.size === other.size && one.sending === other.sending;

function memoized<Key, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const known = new Map<Key, Result>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Result;
  };
}
