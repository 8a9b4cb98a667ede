/** The record of a paper in the gallery. After a change to a record, run `npm run docs`. */
import type { Cell } from '../../runtime/api/report.ts';

/** `NAME` for an experiment of the paper's example, or `FILE:NAME`, such as `papers/gan:ring`, for another file. */
export type ExperimentName = string;

/** The values of a column in the stored runs that have these axis values, in the order of their seeds. */
export type ValuesAt = (
  experiment: ExperimentName,
  column: string,
  point?: Readonly<Record<string, Cell>>,
) => readonly number[];

export interface Paper {
  readonly method: string;
  /** The file of `examples` that introduces the method, without the extension. It also names the stored results. */
  readonly example: string;
  readonly venue: string;
  /** What the method is for, in a few words. */
  readonly purpose: string;
  /** Names in `templates/list.json`. */
  readonly templates: readonly string[];
  /** Where our implementation comes from. A rule that was recalled or derived is a reconstruction. */
  readonly rule: { readonly source: RuleSource; readonly detail?: string };
  /** The columns to store, for each experiment whose numbers or chart the gallery shows. */
  readonly quoted: Readonly<Record<ExperimentName, readonly string[]>>;
  /** `chart` is an index into the charts of a quoted experiment, by default 0. */
  readonly figure: { readonly experiment: ExperimentName; readonly chart?: number };
  /** Our problems and their sizes, beside the paper's. */
  readonly setting: string;
  claims(at: ValuesAt): readonly Claim[];
  /** Results of the stored runs about which the paper makes no claim. */
  notes?(at: ValuesAt): readonly string[];
  /** What a reader must know before quoting a verdict. */
  readonly limits: readonly string[];
  /** The closed forms and independent programs that confirm our numbers, and how closely. */
  readonly checks?: string;
}

type RuleSource =
  'paper' | "authors' program" | "paper and authors' program" | 'independent programs' | 'reconstruction';

export type Claim = PublishedClaim | Control;

export interface PublishedClaim extends Result {
  /** Where the claim was read. A poster includes the authors' slides and figures. */
  readonly source: 'abstract' | 'poster' | 'text' | 'program';
  /** One claim of each paper stands in the overview. */
  readonly isMain?: true;
  /** The paper's value. */
  readonly paper: string;
}

/** A statement that is ours, or only recalled. It does not count for or against the paper. */
export interface Control extends Result {
  readonly source: 'control';
}

export const publishedIn = (claims: readonly Claim[]): readonly PublishedClaim[] =>
  claims.filter((claim) => claim.source !== 'control');

export const controlsIn = (claims: readonly Claim[]): readonly Control[] =>
  claims.filter((claim) => claim.source === 'control');

interface Result {
  readonly claim: string;
  /** Our value, or why there is none. */
  readonly ours: string;
  readonly experiments: readonly ExperimentName[];
  readonly verdict: Verdict;
}

export interface Verdict {
  readonly text:
    | 'holds'
    | 'holds, but ours is higher'
    | 'counterexample'
    | 'not reproduced'
    | 'not reproduced at our size'
    | 'cannot be tested here';
  /** The `expect` lines of the claim's experiments that decide it, without the keyword. */
  readonly expectations: readonly string[];
}

type Expectations = readonly [string, ...string[]];

export const confirmedBy = (...expectations: Expectations): Verdict => ({ text: 'holds', expectations });

/** For a general statement, such as a theorem, that fails in a case which it covers. */
export const refutedBy = (...expectations: Expectations): Verdict => ({ text: 'counterexample', expectations });

/** For a measurement of the paper that we do not find in its own setting. */
export const notReproduced = (...expectations: readonly string[]): Verdict => ({
  text: 'not reproduced',
  expectations,
});

/** For a measurement of the paper that we do not find on a smaller problem. It may still hold on the paper's. */
export const notAtOurSize = (...expectations: readonly string[]): Verdict => ({
  text: 'not reproduced at our size',
  expectations,
});

/** For a condition on the stored runs. */
export const holdsIf = (condition: boolean, otherwise: Verdict = notAtOurSize()): Verdict =>
  condition ? { text: 'holds', expectations: [] } : otherwise;

const TOLERANCE = 0.1;

/** One verdict for gains, such as speedups, that were measured in the paper's own setting. */
export function compareGains(ours: readonly number[], published: readonly number[]): Verdict {
  const deviations = ours.map((value, i) => value / published[i] - 1);
  const isReached = deviations.every((deviation) => deviation >= -TOLERANCE);
  const isHigher = deviations.some((deviation) => deviation > TOLERANCE);
  return isReached && isHigher
    ? { text: 'holds, but ours is higher', expectations: [] }
    : holdsIf(isReached, notReproduced());
}

export const UNTESTABLE: Verdict = { text: 'cannot be tested here', expectations: [] };
