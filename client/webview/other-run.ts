/** Whether a view shows another run than the view before it. */
import type { ResultsView } from '../messages.ts';

/** Results of early versions have no id. */
export const isOtherRun = (before: ResultsView, next: ResultsView): boolean =>
  next.run !== before.run || next.isLive !== before.isLive || (next.state === 'running' && before.state !== 'running');
