/**
 * Reuses finished points from result files of Syncline 0.1.0, which had no store. Only points with the same results
 * today are used: training runs without workers and network, because the times of messages and workers have changed,
 * and only with kinds whose results have not changed. Ids are hashes of the content, so that the file and position of a
 * point do not matter.
 */

import type { Catalog } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';
import { isOperation } from '../../api/operations.ts';
import type { Experiment } from '../../api/plan.ts';
import type { RunRecord, RunSpec, SummaryRecord } from '../../api/run.ts';
import { descriptorOf } from '../../bodies/kind-of-value.ts';
import { createExpansion } from '../../operations/expand.ts';
import type { PointResult } from '../../operations/point-result.ts';
import { sha256 } from './sha256.ts';

export interface EarlierPoint {
  /** Index of the run in the experiment. */
  readonly run: number;
  readonly spec: RunSpec;
  readonly record: SummaryRecord;
}

export interface EarlierPoints {
  readonly taken: readonly EarlierPoint[];
  readonly nRuns: number;
  /** The distinct reasons why the other points run again. */
  readonly reasons: readonly string[];
}

const TIMED = 'networks and workers are timed differently than in 0.1.0';
const NO_COURSE = { steps: [], values: {} };
const ABSENT = 'they have no stored results';

/** `records` are those of one experiment, as written by version 0.1.0. */
export function earlierPoints(
  experiment: Experiment,
  records: readonly RunRecord[],
  { seed, catalog }: { readonly seed?: number; readonly catalog: Catalog },
): EarlierPoints {
  const known = new Map(records.flatMap((record) => (record.type === 'summary' ? [[record.id, record]] : [])));
  const { nPoints, nRepeats, specAt } = createExpansion(experiment, { seed, sha256 });
  const taken: EarlierPoint[] = [];
  const reasons = new Set<string>();
  for (let run = 0; run < nPoints * nRepeats; run++) {
    const spec = specOrNone(() => specAt(Math.floor(run / nRepeats), run % nRepeats));
    const record = spec && known.get(spec.id);
    const reason = spec && whyOther(spec, catalog);
    if (reason !== undefined) reasons.add(reason);
    else if (!spec || !record || !hasAllFigures(record, experiment)) reasons.add(ABSENT);
    else taken.push({ run, spec, record });
  }
  return { taken, nRuns: nPoints * nRepeats, reasons: [...reasons] };
}

/**
 * The result in its original form. Derived metrics are computed again. Its course is empty, so that it does not run
 * again.
 */
export function resultOf({ metrics, trace, particles, field, pipeline, batch }: SummaryRecord): PointResult {
  return {
    ok: true,
    metrics,
    kept: {
      ...(trace && { trace }),
      ...(particles && { particles }),
      ...(field && { field }),
      ...(batch && { batch }),
      ...(pipeline && { pipeline }),
      course: NO_COURSE,
    },
  };
}

/** `undefined` if the sentence has no value. The run then fails again. */
function specOrNone(specAt: () => RunSpec): RunSpec | undefined {
  try {
    return specAt();
  } catch {
    return undefined;
  }
}

function whyOther(spec: RunSpec, catalog: Catalog): string | undefined {
  if (!isOperation('train', spec) || spec.topology || spec.workers) return TIMED;
  const changed = [spec.problem, spec.optimizer].flatMap((kind) => changedIn(kind, catalog));
  return changed.length > 0 ? `\`${changed[0]}\` gives different results than in 0.1.0` : undefined;
}

/** Names of the kinds, including those among arguments, whose results have changed since 0.1.0. */
function changedIn(kind: KindValue, catalog: Catalog): readonly string[] {
  const own = descriptorOf(kind, catalog)?.figuresSince === undefined ? [] : [kind.kind];
  const inner = Object.values(kind.args)
    .flat()
    .filter((arg): arg is KindValue => typeof arg === 'object');
  return [...own, ...inner.flatMap((arg) => changedIn(arg, catalog))];
}

const hasAllFigures = ({ metrics }: SummaryRecord, experiment: Experiment): boolean =>
  experiment.metrics.every(({ name }) => Object.hasOwn(metrics, name));
