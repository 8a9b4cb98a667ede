/** Whether the panel offers to run an experiment with several seeds. */
import type { ResultsView } from '../messages.ts';

export function offersRepeat({ report, state, isQuick, changed, from, isComparison }: ResultsView): boolean {
  // In these cases, the file may already have more seeds than the results.
  if (!report || state !== 'done' || isQuick || changed || from !== undefined || isComparison) return false;
  const sentences = report.answer?.sentences ?? [];
  const needsSeeds = sentences.some(({ data }) => data?.oneSeed === true || data?.needsSeeds === true);
  return needsSeeds || report.expectations.some(({ oneSeed }) => oneSeed);
}
