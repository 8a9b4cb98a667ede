/** Remembers the previous complete run of the panel, to say what an edit did. */
import { describeRerun } from '../../../runtime/report/comparison/sentences/rerun.ts';
import type { ResultsView } from '../../messages.ts';
import { isOtherRun } from '../other-run.ts';

const isComplete = ({ state, isQuick, isComparison }: ResultsView): boolean =>
  state === 'done' && !isQuick && !isComparison;

/** The returned function is to be called with every view. Like the charts, it compares live runs with the run before them. */
export function createRerunSentence(): (view: ResultsView) => string | undefined {
  let latest: ResultsView | undefined;
  let before: ResultsView['report'] = null;
  return (view) => {
    if (latest?.experiment !== view.experiment || latest.file !== view.file) before = null;
    else if (isComplete(latest) && isOtherRun(latest, view) && !(view.isLive && latest.isLive)) before = latest.report;
    latest = view;
    return before && view.report && isComplete(view) ? describeRerun(before, view.report) : undefined;
  };
}
