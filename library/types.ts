/** Types of the arguments and results of the library's functions. Their declarations only need `runtime/api`. */
import type { ExplanationProgress } from '../runtime/api/explanation.ts';
import type { Severity } from '../runtime/api/issue.ts';
import type { Cell, ChartModel, ExperimentReport } from '../runtime/api/report.ts';
import type { AxisValue } from '../runtime/api/run.ts';

/**
 * The path of a `.syncline` file, or source text: a string with a line feed or a brace is treated as source text. Its
 * imports are relative to the current folder.
 */
export type Source = string | { readonly text: string } | { readonly file: string };

export interface CheckOptions {
  /** Replaces values of the file: `{ size: '64 MiB', alg: ['ring', 'multitree'], n: 8 }`. */
  readonly set?: Readonly<Record<string, SetValue | readonly SetValue[]>>;
  /** Paths of plugin modules, or names of packages. */
  readonly plugins?: readonly string[];
  /** Folder for relative paths; the current folder if absent. */
  readonly cwd?: string;
}

/** A string is an expression of the language, with its unit. */
export type SetValue = string | number | boolean;

export interface RunOptions extends CheckOptions {
  /** Name of the experiment to run; all experiments of the file if absent. */
  readonly experiment?: string;
  /** Replaces the seed of the file. */
  readonly seed?: number;
  /** Number of worker threads; by default one less than the number of cores. Results do not depend on it. */
  readonly jobs?: number;
  /** Runs fewer points and seeds, for a quick test. */
  readonly quick?: boolean;
  /** Computes all points again, without the cache and without checkpoints. */
  readonly fresh?: boolean;
  /** Adds `traces` to the reports of experiments with `measure trace`. */
  readonly traces?: boolean;
  /** Cancels the runs. The call then rejects with the reason of the signal. */
  readonly signal?: AbortSignal;
}

export interface ExplainOptions extends CheckOptions, Pick<RunOptions, 'seed' | 'signal' | 'jobs' | 'fresh'> {
  /** Needed if the file has several experiments that can be explained. */
  readonly experiment?: string;
  /** The index of a point in the sweep, from 0, or two to compare. Needed for more than two points. */
  readonly point?: number | readonly number[];
  /** Called before each simulation of a point, and after the last one. */
  onProgress?(progress: ExplanationProgress & { readonly point: number }): void;
}

/** An issue in the format of `syncline check --format json`. Lines and columns count from 1. */
export interface FoundIssue {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  readonly severity: Severity;
  readonly code: string;
  readonly message: string;
  readonly hint?: string;
  readonly fixes?: readonly {
    readonly title: string;
    readonly replacement: string;
    /** Only a safe fix can be applied without review. */
    readonly applicability: 'safe' | 'suggestion';
  }[];
}

/**
 * The values of a run by name: axes, metrics, `seed` if runs have one, and columns in reports. Numbers are in base
 * units: s, B, B/s.
 */
export type Row = Readonly<Record<string, Cell>>;

/** A report in the format of `syncline run --format json`, with the warnings of the file. */
export type Report<R extends Row = Row> = Omit<ExperimentReport, 'rows'> & {
  readonly rows: readonly R[];
  readonly issues: readonly FoundIssue[];
  /** For a training: what `weights` needs to repeat a run. It is opaque JSON, and not enumerable. */
  readonly storedPlan?: unknown;
  /** With the option `traces`: one per row. */
  readonly traces?: readonly RunTrace[];
};

/** The metrics of a run at the steps of `measure trace`. */
export interface RunTrace {
  /** The values of the axes, and `seed`. */
  readonly axes: Readonly<Record<string, AxisValue>>;
  readonly steps: readonly number[];
  /** By metric, one value per step. */
  readonly values: Readonly<Record<string, readonly (number | null)[]>>;
}

/** A chart of a report: its axes with units, and its points or cells. */
export type Chart = ChartModel;

/** A run of a point as it finishes. */
export interface FinishedRun<R extends Row = Row> {
  readonly experiment: string;
  /** Has no `let` columns, because these may read other points. Absent if the run failed. */
  readonly row?: R;
  readonly failure?: {
    readonly axes: Readonly<Record<string, AxisValue>>;
    readonly code: string;
    readonly message: string;
  };
  /** Number of finished runs, and number of all runs, of the experiment. */
  readonly done: number;
  readonly total: number;
}

export interface TableOptions extends CheckOptions, Pick<RunOptions, 'signal'> {
  /** Needed if the file has several trainings. */
  readonly experiment?: string;
  /** The index of a point in the sweep, from 0. Needed for several points, except for the best trial of a search. */
  readonly point?: number;
  /** The seed of the run; by default the first. */
  readonly seed?: number;
  /** Called while a long run is repeated. */
  onProgress?(progress: { readonly done: number; readonly total: number }): void;
}

export interface PredictionOptions extends TableOptions {
  /**
   * The path or the text of a table whose rows are predicted instead of the test samples. They need no labels. With
   * `isFrame`, the text is CSV with a header, and every further record gets a prediction, even an empty one.
   */
  readonly on?: string | { readonly text: string; readonly isFrame?: boolean };
}

/** A table of the final model of one run. */
export interface RunTable {
  /** The values of the axes, and `seed`. */
  readonly axes: Readonly<Record<string, AxisValue>>;
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  /** Sentences on how to read the table. */
  readonly notes: readonly string[];
  /** The `notes` on cells and lines of new rows that were filled in or ignored, and on results that a later release has corrected. */
  readonly warnings: readonly string[];
  /** The text that the command line prints. */
  toCsv(): string;
}
