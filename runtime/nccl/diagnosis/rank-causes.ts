/**
 * Orders the causes of a slow run. What the log states comes first; other causes must fit the times, and are ordered by
 * the fit, by how rare they are, and by what the log suggests.
 */
import type { CauseDescriptor, Effect, MeasuredRun, Suspicion } from '../../api/cause.ts';
import { formatQuantity } from '../../base/units/format.ts';
import { type Change, type Curve, changed } from './curve.ts';
import { type Fit, fitEffect } from './fit-effect.ts';
import { judge } from './judge-curve.ts';
import { percent } from './words.ts';

export interface Explanation {
  readonly cause: string;
  readonly suspicion: Suspicion;
  /** With the extent that fits. */
  readonly title: string;
  /** Absent for a cause that is seen without a model, or that the log states and the times do not fit. */
  readonly fit?: Fit;
  /** Twice the logarithm of the odds against it. */
  readonly score: number;
}

export interface Ranking {
  readonly causes: readonly CauseDescriptor[];
  readonly run: MeasuredRun;
  /** Absent if no machine is known, or no times. */
  readonly curve?: Curve;
  /** Other collectives on the same machine that are as they should be. A cause that would slow them too is left out. */
  readonly sound?: readonly Curve[];
}

const WEIGHTS = { states: -20, suggests: -4, doubts: 4 };
/** The score of times that a cause does not explain. */
const UNEXPLAINED = 8;

export const isStated = ({ suspicion }: Explanation): boolean => suspicion.evidence?.weight === 'states';

/** Scores that differ by less are odds below 3 to 1, which tell no causes apart. */
const TIE = 2;

/** Whether neither the times nor the log favor the first cause over the other. How rare a cause is does not count. */
export function isTie(first: Explanation, other: Explanation): boolean {
  const scoreOf = ({ fit, suspicion: { effects, evidence } }: Explanation): number =>
    (evidence ? WEIGHTS[evidence.weight] : 0) + (fit?.score ?? (effects.length > 0 ? UNEXPLAINED : 0));
  return scoreOf(other) < scoreOf(first) + TIE;
}

/** The most likely first. */
export function rankCauses({ causes, run, curve, sound = [] }: Ranking): readonly Explanation[] {
  return causes
    .flatMap((descriptor): Explanation[] => {
      const suspicion = descriptor.suspect(run);
      if (!suspicion) return [];
      const { title, effects, evidence } = suspicion;
      const prior = descriptor.rarity + (evidence ? WEIGHTS[evidence.weight] : 0);
      const found = { cause: descriptor.name, suspicion };
      const [best] = (curve ? effects.map((effect) => ({ effect, fit: fitEffect(curve, effect) })) : [])
        .filter(({ fit }) => fit.fits && sound.every((other) => spares(fit.change, other)))
        .sort((a, b) => a.fit.score - b.fit.score);
      if (best && curve) {
        const { effect, fit } = best;
        return [{ ...found, title: titleOf(effect, fit.change, curve), fit, score: prior + fit.score }];
      }
      // Without times, nothing speaks against what a line suggests, and without a machine nothing against a setting.
      const isSetting = Object.values(run.facts.settings).some(({ said }) => said === evidence?.said);
      const isOpen = run.rows.length === 0 ? evidence?.said !== undefined : !curve && isSetting;
      const needsNoFit = effects.length === 0 || isOpen;
      const isSeen = evidence?.weight === 'states' || (evidence?.weight === 'suggests' && needsNoFit);
      return isSeen ? [{ ...found, title, score: prior + (effects.length > 0 ? UNEXPLAINED : 0) }] : [];
    })
    .sort((a, b) => a.score - b.score);
}

/**
 * Whether times that are as they should be can also have this cause. A table that was misread says nothing about
 * others.
 */
const spares = (change: Change, curve: Curve): boolean =>
  isMisreading(change) || judge(curve, change).large > 0.8 * Math.min(1, judge(curve).large);

export const isMisreading = ({ timesOf, factor }: Change): boolean => timesOf !== undefined || factor !== undefined;

function titleOf({ title }: Effect, change: Change, { machine }: Curve): string {
  const { networkShare, insideShare = 1, delay, startDelay = 0 } = change;
  const { card: nic, gpus, inside } = changed(machine, change);
  return title
    .replace('{share}', percent(networkShare ?? insideShare))
    .replace('{rate}', formatQuantity(networkShare === undefined ? inside : networkShare * nic * gpus, 'B/s', 2))
    .replace('{delay}', formatQuantity(delay ?? startDelay, 's', 2));
}
