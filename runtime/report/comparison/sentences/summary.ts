/** The verdict of a report in a few words, for lists of stored runs. */
import type { ReportComparison } from '../../../api/comparison.ts';
import { caveatText, leadWords } from './phrases.ts';

/** `localSgd reaches a loss of 0.79 first`. `undefined` if nothing competes, or no candidate has a result. */
export function verdictSummary({ candidates, criteria: [main] }: ReportComparison): string | undefined {
  const { conditions, nConditions, caveat } = main;
  const isDecided = conditions.some(({ nLeaders, nCandidates }) => nLeaders > 0 && nCandidates > 1);
  if (candidates.length === 0 || !isDecided || conditions.length < nConditions) return undefined;
  const [winner, ...others] = new Set(conditions.map((condition) => condition.winner));
  if (others.length > 0) return 'the winner depends on the conditions';
  if (winner === undefined) return 'no single winner';
  const [level, ...levels] = new Set(conditions.map((condition) => condition.level));
  return `${winner} ${leadWords(main, levels.length > 0 ? undefined : level)}${caveatText(caveat)}`;
}
