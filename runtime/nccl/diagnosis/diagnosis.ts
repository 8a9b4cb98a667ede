/** The answer about a measured run, as the terminal, the editor and `--format json` show it. */

/**
 * `faster`: than the machine can be. `collapses`: the rate of large messages falls. `wrong`: the results of the
 * collective. `failed`: the run ended with an error. `open`: the answer depends on something that the log does not
 * tell. `unmeasured`: the log has no times of messages.
 */
export type Verdict = 'asExpected' | 'slow' | 'faster' | 'collapses' | 'wrong' | 'failed' | 'open' | 'unmeasured';

export interface DiagnosedRow {
  /** B */
  readonly size: number;
  /** s */
  readonly measured: number;
  readonly expected: number;
  /** Lower bound by the published rates. */
  readonly bound: number;
  /** B/s */
  readonly busBandwidth: number;
  /** Part of the expected rate that was reached. */
  readonly reached: number;
}

export interface Suspect {
  /** The name of a kind of cause; `error` for what an error or wrong results suggest. */
  readonly cause: string;
  /** What holds if it is the cause. */
  readonly title: string;
  /** Mean deviation of the times with this cause; absent if it is seen without a model. */
  readonly error?: number;
  readonly evidence: readonly string[];
  /** What to run or to set, and what shows then. */
  readonly test: string;
  readonly shows: string;
}

export interface NextMeasurement {
  readonly command: string;
  /** On which machines or GPUs, if not all that were measured. */
  readonly where?: string;
  /** B */
  readonly size: number;
  /** s at that size, with the first cause and with another one. */
  readonly times: readonly [first: number, second: number];
  /** The result with each cause, in words. */
  readonly text: string;
}

/** All texts are Markdown with code spans only. */
export interface Diagnosis {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** The one question whose answer decides an open verdict, with the way to answer it. */
  readonly question?: string;
  /** Mean deviation from a sound machine: 0.1 for 10 %. Absent without a machine. */
  readonly error?: number;
  /** Empty without a machine. */
  readonly rows: readonly DiagnosedRow[];
  readonly suspects: readonly Suspect[];
  /** How often the suspects are right. Absent if there are none, or if the log states why the run is slow. */
  readonly caveat?: string;
  readonly next?: NextMeasurement;
  /** What the log says, what was taken for granted, and the warnings of NCCL. */
  readonly read: readonly string[];
  readonly assumed: readonly string[];
  readonly warnings: readonly string[];
}

/** What follows from the times alone. */
export type Findings = Omit<Diagnosis, 'read' | 'assumed' | 'warnings'>;

/** The rate is the one under Accuracy in `docs/evidence/diagnosis.md`. */
const CAVEAT =
  'These are usual causes, not findings: the true cause was among the first two in about 6 of 10 public reports.';

export const asUsualCauses = (suspects: readonly Suspect[]): Pick<Findings, 'suspects' | 'caveat'> =>
  suspects.length > 0 ? { suspects, caveat: CAVEAT } : { suspects };

const EXIT_CODES: Readonly<Record<Verdict, 0 | 1 | 2>> = {
  asExpected: 0,
  faster: 0,
  slow: 1,
  collapses: 1,
  wrong: 1,
  failed: 1,
  open: 2,
  unmeasured: 2,
};

/** 1 if any run has a fault, otherwise 2 if any is open. */
export function exitCodeOf(verdicts: readonly Verdict[]): 0 | 1 | 2 {
  const codes = verdicts.map((verdict) => EXIT_CODES[verdict]);
  return codes.includes(1) ? 1 : codes.includes(2) ? 2 : 0;
}
