/** The results of an experiment in the window: of its latest run, or stored ones. */

import type * as vscode from 'vscode';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import type { Judging } from '../../runtime/host/records/judge.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { baseName } from '../base-name.ts';
import type { ComparedRun } from '../history/compared-runs.ts';
import type { Baseline, ResultsView } from '../messages.ts';
import type { PlannedRun } from '../platform.ts';
import type { RunProgress } from './run-progress.ts';
import type { RunSession } from './run-session.ts';
import type { Changes, RunTexts } from './run-texts.ts';

/** The latest run of an experiment, possibly from the previous session. */
export interface Results {
  readonly uri: vscode.Uri;
  readonly experiment: string;
  /** The file that was run, if `uri` is that of stored results. */
  readonly source?: vscode.Uri;
  /** What was run; absent for results that were loaded from the history or a file. */
  readonly planned?: PlannedRun;
  /** The runs whose reports these results join. */
  readonly compared?: readonly ComparedRun[];
  view(): ResultsView;
  readonly running?: RunSession['running'];
}

/** Results from the history or a file; `uri` and experiment identify them. */
export interface StoredResults extends Pick<Results, 'compared'> {
  readonly uri: vscode.Uri;
  readonly view: ResultsView;
  readonly source?: vscode.Uri;
}

/** Results after an edit of their file. */
export interface Judged {
  /** Whether the experiment runs other points now, or with other plugin code. */
  readonly isOld: boolean;
  /** The results as the edited text draws and judges them; absent if that has not changed. */
  readonly report?: ExperimentReport;
  /** The experiment of the edited text, which draws `report`. */
  readonly experiment?: Experiment;
  /** Instead of `report`, for a run that still computes its own. */
  readonly judging?: Judging;
  /** The version of the document that was judged. */
  readonly version?: number;
}

/** Results with what only the run controller changes. */
export interface Entry extends Results {
  /** These follow a renamed file. */
  uri: vscode.Uri;
  source?: vscode.Uri;
  /** Id of the run; `undefined` for runs of a previous session without one. */
  readonly run?: string;
  baseline?: Baseline;
  /** The highlighted point. */
  mark?: ResultsView['mark'];
  /** Absent until the file is edited. */
  judged?: Judged;
  /** No effect after the end of the run. */
  cancel(): void;
  readonly stopPoint?: RunSession['stopPoint'];
  readonly rejudge?: RunSession['rejudge'];
  /** For a run that this window has started or follows: its start in ms since 1970. */
  readonly startedAt?: number;
  /** Whether its process is independent of this window. */
  readonly isDetached?: boolean;
  /** Only runs of this session have a progress. */
  readonly progress?: RunProgress | undefined;
  /** Whether the panel is to keep the results before these. */
  isHeldBack?(): boolean;
}

export const keyOf = ({ uri, experiment }: Pick<Results, 'uri' | 'experiment'>): string => `${experiment} ${uri}`;

export function storedEntry({ uri, view: stored, source, compared }: StoredResults, texts: RunTexts): Entry {
  const view = compared ? { ...stored, isComparison: true } : stored;
  const { run } = view;
  const entry: Entry = {
    uri,
    experiment: view.experiment,
    ...(source && { source }),
    compared,
    ...(run !== undefined && { run }),
    view() {
      const changes = texts.changesOf(run ?? '');
      const named = entry.uri === uri ? view : { ...view, file: baseName(entry.uri.path) };
      return run !== undefined && source && !entry.judged
        ? withChanges(named, changes)
        : asJudged(named, entry.judged, changes);
    },
    cancel: () => {},
  };
  return entry;
}

/** How the panel shows the end of a stored run. */
export function endOf({ state, problem }: PastRun): Pick<ResultsView, 'state' | 'problem'> {
  if (state === 'damaged') return { state: 'failed', problem: `the run is damaged: ${problem}` };
  return { state: state === 'running' ? 'interrupted' : state, problem };
}

/** The options by which a run from a terminal differs from its file: `--set lr=0.1 --seed 7`. */
export const optionsOf = ({ set = [], seed }: PastRun): string =>
  [...set.map(({ name, value }) => `--set ${name}=${value}`), ...(seed === undefined ? [] : [`--seed ${seed}`])].join(
    ' ',
  );

/** Marks the view as out of date if any file has changed. */
export function withChanges(view: ResultsView, { isEdited, inputs }: Changes): ResultsView {
  if (inputs.length === 0) return isEdited ? { ...view, changed: true } : view;
  return {
    ...view,
    changed: true,
    changedFiles: [...inputs.map(({ path }) => path), ...(isEdited ? [view.file] : [])],
  };
}

/** Only a report with the points of the run replaces its own. */
export function asJudged(view: ResultsView, judged: Judged | undefined, changes: Changes): ResultsView {
  if (!judged) return view;
  const report = view.report && judged.report ? { ...judged.report, progress: view.report.progress } : view.report;
  return judged.isOld ? withChanges({ ...view, report, changed: true }, changes) : { ...view, report };
}
