/** The charts of a training run from the curves in its record, without computing anything. */
import type { PointQuestion, TrainingCharts } from '../../runtime/api/point-details.ts';
import type { RunRecord } from '../../runtime/api/run.ts';
import type { UnfinishedRecord } from '../../runtime/api/unfinished.ts';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { pointCharts } from '../../runtime/report/point-charts.ts';
import { headerIn } from '../history/plan-in-records.ts';

/** `records` has one per line. `undefined` if the run has no stored curves. */
export function storedPoint(
  records: string,
  experiment: string,
  { seed, ...axes }: PointQuestion['axes'],
  running: readonly UnfinishedRecord[] = [],
): TrainingCharts | undefined {
  const header = headerIn(records, experiment);
  if (!header) return undefined;
  const repeat = typeof seed === 'number' ? seed - header.seed : 0;
  const wanted = Object.entries(axes).filter(([, value]) => value !== null);
  // Only lines that can match are parsed, because a sweep has megabytes of curves.
  const parts = [`"repeat":${repeat},`, ...wanted.map((entry) => entry.map((one) => JSON.stringify(one)).join(':'))];
  const lines = records.split('\n').filter((line) => parts.every((part) => line.includes(part)));
  const candidates: readonly RunRecord[] = [...lines.flatMap(decodeRecords), ...running];
  const run = candidates
    .filter((record) => 'point' in record)
    .filter((record) => record.experiment === experiment && record.repeat === repeat)
    .find((record) => (record.trace ?? record.course) && wanted.every(([name, value]) => record.axes[name] === value));
  const curve = run?.trace ?? run?.course;
  if (!run || !curve) return undefined;
  const charts = pointCharts({
    curve,
    metrics: run.type === 'summary' ? run.metrics : undefined,
    units: new Map(header.metrics.map(({ name, unit }) => [name, unit])),
    measures: header.plan?.experiments[0]?.measures,
  });
  const title = run.type === 'unfinished' ? `Unfinished: ${run.state} at step ${run.step} of ${run.maxSteps}` : '';
  return { kind: 'training', title, charts, canReplay: run.type === 'summary' && !run.isStopped };
}
