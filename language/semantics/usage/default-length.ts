/** Fills in the length of the run where the kinds of a `train` line take it as a default, as the run does. */
import type { Column, Train } from '../../../runtime/api/plan.ts';
import { boundKind } from '../../../runtime/bodies/bind-kinds.ts';
import { withRunLength } from '../../../runtime/bodies/with-run-length.ts';
import type { TrainedParts } from '../../../runtime/training/methods/check-fit.ts';
import { trainingUsage } from '../../../runtime/training/methods/training-usage.ts';
import type { Context } from '../context.ts';
import { type CheckedKind, placed } from '../operations/findings-at-points.ts';
import { statedLengthAt } from '../operations/training-points.ts';
import type { Pick } from '../values/picks.ts';

/** `parts` are the same kinds as `kinds`, which must have no errors. A kind that lacks its length gets an error. */
export function withDefaultLengths<Part>(
  kinds: ReadonlyMap<Part, CheckedKind>,
  parts: TrainedParts,
  { run, pick, columns }: { readonly run: Train; readonly pick: Pick; readonly columns: readonly Column[] },
  context: Context,
): ReadonlyMap<Part, CheckedKind> {
  const usage = trainingUsage(parts, statedLengthAt(run, pick, columns));
  const completed = (kind: CheckedKind): CheckedKind => {
    const value = withRunLength(kind.value, usage, context.catalog);
    if ('code' in value) return { ...kind, findings: [...kind.findings, placed(value, kind, pick, context)] };
    return value === kind.value ? kind : { ...kind, value, bound: boundKind(value, context.catalog) };
  };
  return new Map([...kinds].map(([part, kind]) => [part, completed(kind)]));
}
