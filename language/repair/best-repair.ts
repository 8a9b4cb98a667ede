/** Chooses among the repairs of a syntax error the one with which the text checks best. */
import type { Spot, SpottedIssue } from '../semantics/context.ts';
import { spanOfSpot } from '../semantics/span.ts';
import { applyEdits, type Edit } from '../syntax/source-tokens.ts';
import type { MarkedIssue } from '../syntax/syntax-errors.ts';
import { describeChange } from './describe-change.ts';
import { LOSSY_COST, type TokenChange, TYPO_COST } from './token-changes.ts';
import { type Region, type Trial, type TrialContext, trialOf } from './trial.ts';
import { type BrokenText, viableChanges } from './viable-changes.ts';

export interface Repair {
  readonly error: MarkedIssue;
  readonly edit: Edit;
  /** Of the repaired text. */
  readonly trial: Trial;
}

/** Texts that are checked for one error. */
const MAX_TRIALS = 10;
/** In the unit of the costs of changes. */
const ISSUE_COSTS = { error: 2, warning: 0.4, info: 0 } as const;

/**
 * `explained` is the error as the parser found it. Experiments outside of `region` are not checked. `undefined` if no
 * change of one token helps.
 */
export function* bestRepair(
  context: TrialContext,
  broken: BrokenText,
  explained: MarkedIssue,
  region: Region | undefined,
): Generator<void, Repair | undefined, void> {
  const own = repairBy(context, broken, explained);
  if (!explained.issue.isGuess) return own;
  const changes = viableChanges(broken).filter(({ cost }) => cost < LOSSY_COST || !explained.issue.hint);
  const candidates = changes.slice(0, MAX_TRIALS).map((change) => ({ change, error: describeChange(change, broken) }));
  const { budget } = context;
  let best: (Repair & { readonly score: number; readonly change: TokenChange }) | undefined;
  let hasRefused = false;
  for (const { change, error } of candidates) {
    if (budget.characters < 0 || (best && (best.score <= change.cost || budget.alternatives < 0))) break;
    if (best) budget.alternatives -= broken.tokens.length;
    yield;
    const repair = repairBy(context, broken, error);
    if (!repair) continue;
    const { trial, edit } = repair;
    // A closing bracket or a misspelt keyword is right even if the values beside it are not.
    const mayBeRefused = change.cost > TYPO_COST && !/^[)\]{}]$/.test(change.text);
    // After one refusal, the cause is usually a wrong value beside the error, which refuses the other changes too.
    if (mayBeRefused && hasRefused && region) {
      const nearby = yield* trial.checkFocus(region, (node) => touches({ node }, edit));
      if (countCaused(nearby, edit) > 0) continue;
    }
    const issues = yield* trial.check(region);
    const nCaused = countCaused(issues, edit);
    if (mayBeRefused && nCaused > 0) {
      hasRefused = true;
      continue;
    }
    const score = issues.reduce((sum, { severity }) => sum + ISSUE_COSTS[severity], change.cost + nCaused);
    if (!best || score < best.score) best = { ...repair, score, change };
  }
  if (!best) return own;
  if (own && own.trial.unread <= best.trial.unread) {
    const issues = yield* own.trial.check(region);
    if (issues.reduce((sum, { severity }) => sum + ISSUE_COSTS[severity], 1.1) < best.score) return own;
  }
  const { error } = best;
  const { cost } = best.change;
  const rivals = candidates.filter((one) => one.error !== error && one.change.cost === cost);
  const [fix] = error.issue.fixes ?? [];
  const others = rivals.filter((one) => one.error.start === error.start && one.error.end === error.end);
  const fixes = [
    fix,
    ...others
      .slice(0, 2)
      .flatMap((one) => one.error.issue.fixes ?? [])
      .map(({ title, replacement }) => ({ title, replacement })),
  ];
  return {
    ...best,
    error: { ...error, issue: { ...error.issue, hint: error.issue.hint ?? hintFor(best.change, explained), fixes } },
  };
}

/** The hint of the parser's error, if it is about the token that the repair writes. */
function hintFor({ text }: TokenChange, { issue }: MarkedIssue): string | undefined {
  return issue.data?.expectedToken === text ? issue.hint : undefined;
}

/** Applies the first fix of an error. `undefined` if the parser does not get past it. */
function repairBy(context: TrialContext, { text }: BrokenText, error: MarkedIssue): Repair | undefined {
  const [fix] = error.issue.fixes ?? [];
  if (!fix) return undefined;
  const edit = { start: error.start, end: error.end, text: fix.replacement };
  const trial = trialOf(context, applyEdits(text, [edit]));
  return trial.unread <= text.length - error.end ? { error, edit, trial } : undefined;
}

function countCaused(issues: readonly SpottedIssue[], edit: Edit): number {
  return issues.filter(({ severity, spot }) => severity === 'error' && touches(spot, edit)).length;
}

/** Whether a spot covers what an edit has written, or the token next to it. */
function touches(spot: Spot, edit: Edit): boolean {
  const { start, end } = spanOfSpot(spot);
  return start <= edit.start + edit.text.length + 1 && end >= edit.start - 1;
}
