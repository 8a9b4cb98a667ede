/** Says what hash collisions cost a collective, at the point where they cost most. */

import { median } from 'simple-statistics';
import type { Note } from '../../api/note.ts';
import { isOperation } from '../../api/operations.ts';
import type { SummaryRecord } from '../../api/run.ts';
import { descriptionNote, warningNote } from '../../base/notes/note.ts';
import type { Reported } from '../answers/selection.ts';
import { type FinishedPoint, ranked } from '../results/finished-points.ts';
import { type Caution, withPoint } from './caution.ts';

/** Smaller factors are within the tolerance of the simulation. */
export const NOTICEABLE = 1.01;
const WORDS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

export const factor = (value: number): string => (value < 1.5 ? value.toFixed(2) : value.toFixed(2).replace(/0$/, ''));
const costOf = ({ collisions }: SummaryRecord): number => collisions?.cost ?? 0;

interface Collisions extends NonNullable<SummaryRecord['collisions']> {
  readonly point: FinishedPoint;
  /** The run whose shared link is named: the middle one, or the slower of the two middle ones. */
  readonly repeat: number;
  /** The cost in the slowest run, while `cost` is the median. */
  readonly worst: number;
}

export const collisions: Caution<Collisions> = { find, word };

function find({ study, points }: Reported): Collisions | undefined {
  if (!isOperation('allreduce', study.planned.run)) return undefined;
  const byCost = ({ runs }: FinishedPoint) =>
    runs.toSorted((a, b) => Number(a.metrics.time) - Number(b.metrics.time) || a.repeat - b.repeat);
  const medianOf = ({ runs }: FinishedPoint): number => median(runs.map(costOf));
  const worstOf = (point: FinishedPoint): number => costOf(byCost(point).at(-1)!);
  const highest = (costAt: (point: FinishedPoint) => number) =>
    ranked(points, (one) => (one.runs[0].collisions ? costAt(one) : undefined), 'higher')[0];
  const typical = highest(medianOf);
  const point = typical && typical.value < NOTICEABLE ? highest(worstOf) : typical;
  if (!point) return undefined;
  const { collisions: shared, repeat } = byCost(point)[point.runs.length >> 1];
  if (!shared || (shared.cost === undefined && shared.nFlows <= 1)) return undefined;
  return {
    ...shared,
    cost: shared.cost === undefined ? undefined : medianOf(point),
    worst: worstOf(point),
    point,
    repeat,
  };
}

function word({ point, repeat, cost, worst, nFlows, nPerStep, from, to }: Collisions, reported: Reported): Note {
  const [at, nSeeds] = [withPoint(point, reported), point.runs.length];
  if (cost !== undefined && worst < NOTICEABLE) {
    return nSeeds > 1
      ? descriptionNote('fabric/no-collisions', `Hash collisions cost nothing in ${nSeeds} seeds.`, { nSeeds })
      : warningNote(
          'fabric/no-collisions',
          'Hash collisions cost nothing with this seed; add `repeat 20` to try other hashes.',
          { nSeeds },
        );
  }
  if (cost !== undefined && cost < NOTICEABLE)
    return warningNote(
      'fabric/collisions',
      `Collisions cost nothing in most seeds, but up to a factor of ${factor(worst)}${at}.`,
      { cost, worst },
    );
  const seed = nSeeds > 1 ? `at seed ${reported.study.results.seed + repeat}, ` : '';
  const where = `${seed}${WORDS[nFlows - 2] ?? nFlows} flows share ${from} → ${to}${whenShared(nFlows, nPerStep)}`;
  if (cost === undefined) return warningNote('fabric/shared-link', `On the busiest link${at}, ${where}.`, { nFlows });
  const tail = nSeeds > 1 ? ` (median of ${nSeeds} seeds, worst ${factor(worst)})` : ' (one seed)';
  return warningNote(
    'fabric/collisions',
    `Collisions cost a factor of ${factor(cost)}${at}${tail}${nFlows > 1 ? `; ${where}` : ''}.`,
    { cost, worst },
  );
}

function whenShared(nFlows: number, nPerStep: number | undefined): string {
  if (nPerStep === undefined) return '';
  if (nPerStep === nFlows) return ' in the same step';
  return nPerStep === 1 ? ', each in another step' : `, at most ${WORDS[nPerStep - 2] ?? nPerStep} in the same step`;
}
