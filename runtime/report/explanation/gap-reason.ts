/**
 * Applies each change of the slower of two points to both, and finds the one that closes their gap.
 *
 * The reason must remove half of the gap, or a quarter if the change is a factor of two. Of several, it is the one that
 * removes most, and then the one with the fewest cables.
 */
import {
  type Cable,
  type CableChange,
  type Change,
  type Explanation,
  isCableChange,
  MAX_SIMULATIONS,
  type RivalSet,
} from '../../api/explanation.ts';
import { areEqual } from '../comparison/verdict.ts';
import { countNics, usedCables, wholeLevels } from './words.ts';

/** Changes that remove this much less of the gap than the best one count as equal, and the most specific one is named. */
const EQUAL = 0.01;
/** The fraction of the gap after whose removal the gap is as large as before, in the other direction. */
const MAX_REMOVED = 2;
/** Settings that a point with a closed form or with fitted costs may have, but cannot try. */
const OF_ENGINE: readonly Change['kind'][] = ['lockstep', 'freeCalls', 'reductions'];

export interface GapReason {
  /** The change of the slower point. */
  readonly change: Change;
  /** The time of the faster point after the same change. */
  readonly otherTime: number;
  /** The fraction of the gap that is gone; above 1 if the order reverses. */
  readonly removed: number;
}

/** Whether the indices of their cables mean the same. Speeds may differ. */
export const haveSameCables = ({ cables: a }: Explanation, { cables: b }: Explanation): boolean =>
  a.length === b.length && a.every(({ from, to }, index) => from === b[index].from && to === b[index].to);

/** A factor of two removes only half of its cost. Rounding must not decide. */
const neededShare = (change: Change): number =>
  (isCableChange(change) || change.kind === 'overhead' ? 0.25 : 0.5) - 1e-9;

/** The changes that save enough on the slower point, largest gain first. Slowing the faster point explains nothing. */
const candidates = (slow: Explanation, fast: Explanation): readonly Change[] =>
  slow.changes
    .filter((change) => slow.time - change.time >= neededShare(change) * (slow.time - fast.time))
    .sort((a, b) => a.time - b.time);

export function gapReason(slow: Explanation, fast: Explanation): GapReason | undefined {
  const closing = candidates(slow, fast).flatMap((change) => {
    const otherTime = timeAfter(change, slow, fast);
    if (otherTime === undefined) return [];
    const removed = 1 - (change.time - otherTime) / (slow.time - fast.time);
    return removed >= neededShare(change) ? [{ change, otherTime, removed }] : [];
  });
  // Faster cables that open a larger gap in the other direction only compensate for something else.
  const fitting = closing.filter(({ change, removed }) => removed <= MAX_REMOVED || !isCableChange(change));
  const reasons = fitting.length > 0 ? fitting : closing;
  // No change removes more than the whole gap.
  const most = Math.min(1, Math.max(...reasons.map(({ removed }) => removed)));
  const sizeOf = ({ change }: GapReason): number => (isCableChange(change) ? change.cables.length : 0);
  return reasons
    .filter(({ removed }) => removed >= most - EQUAL)
    .sort((a, b) => sizeOf(a) - sizeOf(b) || Math.abs(a.removed - 1) - Math.abs(b.removed - 1))
    .at(0);
}

/** The time of `fast` after a change of `slow`; `undefined` if it was not measured. */
function timeAfter(change: Change, slow: Explanation, fast: Explanation): number | undefined {
  const own = fast.changes.filter(({ kind }) => kind === change.kind);
  if (!isCableChange(change)) {
    const isUnknown = fast.untried.some((untried) =>
      untried.reason === 'refused'
        ? untried.kind === change.kind
        : untried.reason !== 'fittedNetwork' && OF_ENGINE.includes(change.kind),
    );
    const hasSameCost = change.kind === 'channels' && leavesAsManyNicsIdle(fast, slow);
    return own.at(0)?.time ?? (isUnknown || hasSameCost ? undefined : fast.time);
  }
  const cables = sameCables(change, slow, fast);
  if (!cables) return undefined;
  if (cables.every((cable) => fast.cables[cable][change.kind] === 0)) return fast.time;
  return own.filter(isCableChange).find((other) => String(other.cables) === String(cables))?.time;
}

/** An algorithm without `channels` cannot try more of them, but may need them as much. */
function leavesAsManyNicsIdle(fast: Explanation, slow: Explanation): boolean {
  const [own, other] = [fast, slow].map(countNics);
  return own.nSending > 0 && own.nSending / own.nNics <= other.nSending / other.nNics;
}

/** The used cables of `fast` that a change of `slow` concerns. Different networks share only their levels. */
function sameCables(change: CableChange, slow: Explanation, fast: Explanation): readonly number[] | undefined {
  const used = usedCables(fast);
  if (change.selection === 'all') return used;
  const levels = wholeLevels(change, slow);
  if (levels) {
    const matching = matchingLevels(levels, slow, fast);
    return used.filter((cable) => matching.includes(fast.cables[cable].level));
  }
  const changed = new Set(change.cables);
  return haveSameCables(slow, fast) ? used.filter((cable) => changed.has(cable)) : undefined;
}

const isAboveRanks = ({ level }: Cable): boolean => /uplink|inter-switch/.test(level);

/** One cable of each level that the other network lacks. */
const ownLevels = ({ cables }: Explanation, other: Explanation): readonly Cable[] => {
  const shared = new Set(other.cables.map(({ level }) => level));
  return [...new Map(cables.map((cable) => [cable.level, cable])).values()].filter(({ level }) => !shared.has(level));
};

/**
 * The levels of `fast` that correspond to these levels of `slow`. Names depend on the network: NVLinks are host cables
 * in one node, and intra-node cables in two. A level with another name matches the one with the nearest bandwidth.
 */
function matchingLevels(levels: readonly string[], slow: Explanation, fast: Explanation): readonly string[] {
  const unmatched = ownLevels(slow, fast);
  const renamed = ownLevels(fast, slow).filter((cable) => {
    const distance = ({ bandwidth }: Cable): number => Math.abs(Math.log(bandwidth / cable.bandwidth));
    const [nearest] = unmatched
      .filter((other) => isAboveRanks(other) === isAboveRanks(cable))
      .sort((a, b) => distance(a) - distance(b));
    return levels.includes(nearest?.level);
  });
  return [...levels, ...renamed.map(({ level }) => level)];
}

/** The changes that the point `own` must still try for a comparison with `other`, within its limit of simulations. */
export function missingSets(own: Explanation, other: Explanation): readonly RivalSet[] {
  const isFixed = own.untried.some(({ reason }) => reason === 'closedForm' || reason === 'fittedNetwork');
  if (isFixed || own.time === 0 || own.time > other.time || areEqual(own.time, other.time)) return [];
  const sets = candidates(other, own)
    .filter(isCableChange)
    .flatMap((change) => {
      const cables = timeAfter(change, other, own) === undefined && sameCables(change, other, own);
      return cables ? [{ kind: change.kind, cables }] : [];
    });
  // The unchanged point runs once more.
  return sets.slice(0, Math.max(0, MAX_SIMULATIONS - own.nSimulations - 1));
}

/** Adds the results of `missingSets`. */
export const withRivalSets = (own: Explanation, further: Explanation): Explanation => ({
  ...own,
  changes: [...own.changes, ...further.changes.map((change) => ({ ...change, isCause: false }))],
  nSimulations: own.nSimulations + further.nSimulations,
});
