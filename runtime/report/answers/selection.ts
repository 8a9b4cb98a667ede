/** What the steps of an answer hand to each other: the reported points, and the verdict on them. */

import type { ReportComparison } from '../../api/comparison.ts';
import type { Expr } from '../../api/expr.ts';
import type { ChartModel, EngineChange, ExperimentReport, HeatmapModel, SearchResult } from '../../api/report.ts';
import type { Standings } from '../comparison/compare.ts';
import type { Sentence } from '../comparison/sentences/draft.ts';
import type { DrawnRuns } from '../default-charts/other-curves.ts';
import type { Inquiry } from '../question/question.ts';
import type { FinishedPoint } from '../results/finished-points.ts';
import type { Results } from '../results/results.ts';
import type { Tuning } from '../tuned/tuning.ts';

/** `points` are those that the result reports. `study` has all that were tried, and names them. */
export interface Reported extends Inquiry {
  /** Also the discarded trials. They are evidence about a reported point, but get no caution themselves. */
  readonly tried: readonly FinishedPoint[];
  /** The expressions by which settings were selected. */
  readonly goals: readonly Expr[];
  /** Whether runs are still missing. */
  readonly isPartial: boolean;
}

export interface Verdict {
  readonly sentences: readonly (Sentence | false | undefined)[];
  readonly isWarning?: boolean;
  /** Whether it precedes the cautions on failed trainings, because it already says how the runs have ended. */
  readonly isFirst?: boolean;
  readonly comparison?: ReportComparison;
  readonly searches?: readonly SearchResult[];
  readonly scoreboard?: HeatmapModel;
  /** Absent for test cases, and for a tuned comparison, whose charts already show its criterion. */
  readonly standings?: Standings;
  /** Present if the candidates are ranked at their best settings. */
  readonly tuned?: Pick<Tuning, 'comparison' | 'ranked' | 'atEnds'>;
}

export interface Drawing {
  readonly charts: readonly ChartModel[];
  readonly change?: EngineChange;
  /** The results of all points, unless the experiment is a search. */
  readonly results?: Results;
  readonly drawn?: DrawnRuns;
}

/** The reported points, with all that depends on how they were chosen. */
export interface Selection {
  /** The rows, the claims and the written charts. */
  readonly data: ExperimentReport;
  readonly reported: Reported;
  judge(): Verdict;
  draw(verdict: Verdict): Drawing;
}
