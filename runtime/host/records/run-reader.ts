/**
 * Reads the text of a run in pieces, and returns the changes of its report. For ten thousand points, reading takes a
 * second and creating a report half a second, so an editor does this in a thread (`report-thread.ts`).
 */

import { operationOf } from '../../api/operations.ts';
import { type BodyPlaces, type Experiment, type ExperimentPlan, PLAN_VERSION, type Place } from '../../api/plan.ts';
import type { ExperimentReport, RunsDone } from '../../api/report.ts';
import type { Origin, RunRecord } from '../../api/run.ts';
import { endedAs, type UnfinishedRecord } from '../../api/unfinished.ts';
import { createRecordReader } from '../../base/records/decode.ts';
import { encodeRecord } from '../../base/records/encode.ts';
import { inOrderOfRuns } from '../../base/records/in-order.ts';
import { createReport } from '../../report/create-report.ts';
import { type Difference, differenceOf } from '../../report/difference.ts';
import { piecesOf } from '../../report/pieces-of-difference.ts';
import { createRunTracker } from './run-tracker.ts';
import { asStored } from './stored-records.ts';

/** How records are drawn and judged. */
export interface Judging {
  readonly experiment: Experiment;
  /** Source positions of the claims, in order. */
  readonly claimPlaces: readonly Place[];
  /** Number of seeds in the file, if fewer are run. Failed claims are then undecided. */
  readonly allSeeds?: number;
}

export interface RunReaderOptions extends Judging {
  /** Stored in the results. */
  readonly origin: Origin;
  /** See `RunSource`. */
  readonly urls?: readonly string[];
  /** For the lines of failures in bodies. */
  readonly bodies?: readonly BodyPlaces[] | undefined;
  /** File for the records, in the format of `syncline run --format jsonl`. */
  readonly store?: string;
}

export interface RunNews {
  /** Absent until the number of points is known. */
  readonly runs?: RunsDone;
  /** Difference to the last returned report, which is `null` at first. */
  readonly difference?: Difference;
  /** Whether the next answer has another part of the difference; the report is incomplete until then. */
  readonly isPart?: true;
  /** Number of results that were taken from an interrupted run; absent if there are none. */
  readonly nReused?: number;
  /** The reason why records are not stored. */
  readonly notStored?: string;
}

export interface RunningNews {
  /** The latest run of each thread. */
  readonly runs: readonly UnfinishedRecord[];
  /** Whether the runner has ended. Runs that it has not finished are then stored as cancelled. */
  readonly isOver: boolean;
  /** From now on, reports have the charts, columns and claims of this edited experiment. */
  readonly judging?: Judging | undefined;
}

export interface RunReader {
  /**
   * Adds a piece of text, which may end anywhere. The report is only computed if `wantsReport` is true, and if the last
   * difference was returned in full.
   * @throws RecordError for invalid records.
   */
  read(text: string, wantsReport: boolean, running?: RunningNews): RunNews;
}

/** Values in the difference of an answer. Between two answers, an editor handles other events. */
const MOST_AT_ONCE = 10_000;

/** Stores records, one per line. `isWhole`: instead of those before. */
export type KeepText = (text: string, isWhole: boolean) => void;

/**
 * `write` stores the records as they arrive, and those of a finished run once more in the order of its runs. If it
 * throws, the error is reported once, and nothing more is stored.
 */
export function createRunReader(
  { experiment, claimPlaces, origin, urls = [], allSeeds, bodies }: RunReaderOptions,
  write?: KeepText,
): RunReader {
  const reader = createRecordReader();
  const records: RunRecord[] = [];
  let report: ExperimentReport | null = null;
  const tracker = createRunTracker(experiment);
  let judging: Judging = { experiment, claimPlaces, allSeeds };
  let isBehind = false;
  /** Parts of the difference that were not returned yet. */
  let parts: Difference[] = [];
  let nDone = 0;
  let runs: { readonly total: number; readonly seeds?: number } | undefined;
  let notStored: string | undefined;
  const plan: ExperimentPlan = { version: PLAN_VERSION, experiments: [experiment] };
  const source = { origin, plan, claimPlaces, bodies, urls };

  const keep = (found: readonly RunRecord[]): void => {
    if (!write || notStored !== undefined || found.length === 0) return;
    const isWhole = found.at(-1)?.type === 'end' && !experiment.search;
    try {
      write((isWhole ? inOrderOfRuns(records) : found).map(encodeRecord).join(''), isWhole);
    } catch (error) {
      notStored = (error as Error).message;
    }
  };

  return {
    read(text, wantsReport, running) {
      if (running) tracker.update(running.runs);
      if (running?.judging) {
        judging = running.judging;
        isBehind ||= records.length > 0;
      }
      const found = reader
        .push(text)
        .flatMap(tracker.accept)
        .map((record) => asStored(record, source));
      isBehind ||= found.length > 0 || (running?.runs.length ?? 0) > 0;
      if (running?.isOver) {
        if ((found.at(-1) ?? records.at(-1))?.type !== 'end') found.push(...endedAs('cancelled', tracker.current()));
        tracker.update([]);
      }
      for (const record of found) {
        records.push(record);
        if ((record.type === 'summary' || record.type === 'failure') && !record.isFresh) nDone++;
        if (record.type === 'header') {
          const { nPoints, nRepeats, nRuns } = record;
          runs = { total: nRuns ?? nPoints * nRepeats, ...(nRepeats > 1 && !nRuns && { seeds: nRepeats }) };
        }
      }
      keep(found);
      if (parts.length === 0 && wantsReport && isBehind) {
        const next = judge([...records, ...tracker.current()], judging);
        const difference = differenceOf(report, next);
        parts = difference ? [...piecesOf(difference, MOST_AT_ONCE)] : [];
        report = next;
        isBehind = false;
      }
      const difference = parts.shift();
      return {
        ...(runs && { runs: { done: nDone, ...runs } }),
        ...(tracker.nReused() > 0 && { nReused: tracker.nReused() }),
        ...(difference && { difference }),
        ...(parts.length > 0 && { isPart: true }),
        ...(notStored !== undefined && { notStored }),
      };
    },
  };
}

export function judge(records: readonly RunRecord[], { experiment, claimPlaces, allSeeds }: Judging): ExperimentReport {
  const whole = createReport(experiment, records, claimPlaces);
  const isOfFewer = allSeeds !== undefined && operationOf(experiment.run).isRandom;
  return isOfFewer ? withFewerSeeds(whole, experiment.repeat, allSeeds) : whole;
}

function withFewerSeeds(report: ExperimentReport, seeds: number, allSeeds: number): ExperimentReport {
  const expectations = report.expectations.map((claim) =>
    claim.passed === false
      ? {
          ...claim,
          passed: null,
          detail: `needs all ${allSeeds} seeds; with ${seeds} it does not hold ${claim.detail}`,
        }
      : claim,
  );
  return { ...report, expectations };
}
