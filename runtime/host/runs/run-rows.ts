/** The rows of the table of runs, for the editor and the terminal. */
import { formatQuantity } from '../../base/units/format.ts';
import { describeChanges } from './describe-changes.ts';
import { isQuickRun, type PastRun } from './past-run.ts';

export interface RunRow
  extends Pick<
    PastRun,
    'id' | 'experiment' | 'file' | 'name' | 'comment' | 'started' | 'seconds' | 'state' | 'pinned' | 'metric' | 'claims'
  > {
  /** Since the previous run of the experiment: `lr 0.003 → 0.03`. */
  readonly changes: string;
  readonly outcome: string;
}

/** `runs` are sorted, latest first. */
export function runRows(runs: readonly PastRun[]): readonly RunRow[] {
  const previous = new Map<string, PastRun>();
  const rows = runs.toReversed().map((run): RunRow => {
    const { id, experiment, file, name, comment, started, seconds, state, pinned, metric, claims } = run;
    const key = `${experiment} ${run.source}`;
    const changes = changesOf(run, previous.get(key));
    // A repeated run says nothing about the edits of the file.
    if (!run.repeats) previous.set(key, run);
    return {
      id,
      experiment,
      file,
      name,
      comment,
      started,
      seconds,
      state,
      pinned,
      metric,
      claims,
      changes,
      outcome: outcomeOf(run),
    };
  });
  return rows.reverse();
}

function changesOf(run: PastRun, before: PastRun | undefined): string {
  if (run.repeats) return `repeats ${run.repeats.id}: ${run.repeats.isSame ? 'same' : 'different'} results`;
  return before && !run.isReal ? describeChanges(before, run) : '';
}

export function outcomeOf(run: PastRun): string {
  return `${run.isReal ? 'real run' : resultOf(run)}${isQuickRun(run) ? ', quick run' : ''}`;
}

function resultOf({ state, claims, runs, nFailures }: PastRun): string {
  if (state !== 'done') return `${state}${state === 'running' ? ',' : ' after'} ${runs.done} of ${runs.total} points`;
  const held =
    claims.total > 0
      ? `${claims.hold}/${claims.total} claims hold`
      : `${runs.total} ${runs.total === 1 ? 'point' : 'points'}`;
  return nFailures > 0 ? `${held}, ${nFailures} failed` : held;
}

/** `loss 0.15 to 0.6`, from the best point to the worst. */
export function metricText({ metric }: Pick<RunRow, 'metric'>): string {
  if (!metric) return '';
  const ends = new Set([metric.best, metric.worst].map((value) => formatQuantity(value, metric.unit)));
  return `${metric.name} ${[...ends].join(' to ')}`;
}
