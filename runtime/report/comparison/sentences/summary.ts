/** The verdict of a report in a few words, for lists of stored runs. */

import type { CriterionRankings, ReportComparison } from '../../../api/comparison.ts';
import { extent } from '../../../base/numbers/extent.ts';
import { rounded } from '../../answers/words.ts';
import { mayStillLead } from '../verdict.ts';
import { caveatText, criterionText, goalText, leadWords } from './phrases.ts';

/** `localSgd reaches a loss of 0.79 first`. `undefined` if there is none. */
export function verdictSummary({ candidates, criteria: [main] }: ReportComparison): string | undefined {
  const { conditions, nConditions, caveat } = main;
  const isDecided = conditions.some(({ nLeaders, nCandidates }) => nLeaders > 0 && nCandidates > 1);
  if (!isDecided || conditions.length < nConditions) return undefined;
  if (candidates.length === 0) return rangeOfTimes(main);
  const [winner, ...others] = new Set(conditions.map((condition) => condition.winner));
  if (others.length > 0) return 'the winner depends on the conditions';
  if (winner === undefined) return 'no single winner';
  const [level, ...levels] = new Set(conditions.map((condition) => condition.level));
  return `${winner} ${storedLeadWords(main, levels.length > 0 ? undefined : level)}${caveatText(caveat)}`;
}

/** As `leadWords`. Reports up to version 0.12.0 also name a winner whose rival has missed the target at a lower cost. */
export function storedLeadWords(main: CriterionRankings, level: number | undefined): string {
  const isOpen = main.conditions.some(({ ranking }) =>
    ranking.some(({ value, shortfall }) =>
      mayStillLead(
        { value: value ?? Number.NaN, isLowerBound: shortfall === 'missed' },
        { value: Number(ranking[0].value) },
      ),
    ),
  );
  return isOpen && main.form === 'target' ? `reaches ${goalText(main, level)}` : leadWords(main, level);
}

/** Other ranges would repeat the main metric of the run. */
function rangeOfTimes(main: CriterionRankings): string | undefined {
  const [{ ranking, level, nCandidates }] = main.conditions;
  if (!['arrival', 'total'].includes(main.form) || ranking.length < nCandidates) return undefined;
  const ends = extent(ranking.flatMap(({ value }) => value ?? [])).map((value) => rounded(value, main.quantity.unit));
  return `${criterionText(main, level)}: ${main.form === 'arrival' ? 'within ' : ''}${ends.join(' to ')}`;
}
