/** What an editor asks of the process of a run, and hears from it. Types only, so that a browser can import them. */
import type { PlannedFile } from '../../api/plan.ts';
import type { Underway } from '../../api/report.ts';
import type { PastRun, RerunMode } from './past-run.ts';

export type DetachedTask = { readonly planned: PlannedFile } | { readonly mode: RerunMode; readonly original: PastRun };

export interface RunListeners {
  /** Pieces of the records, which may end anywhere. */
  onText?(text: string): void;
  onUnderway?(underway: Underway): void;
  /** What the run prints. */
  onOutput?(text: string): void;
}
