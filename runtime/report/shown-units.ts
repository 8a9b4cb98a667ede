/**
 * Decides in which units readers see the columns of an experiment: axes as they were written, shares in per cent,
 * money in dollars, and the memory of GPUs in GB, as on their data sheets.
 */
import { operationOf } from '../api/operations.ts';
import type { Experiment } from '../api/plan.ts';
import type { ChartModel, ChartModelAxis, ClaimResult, ReportColumn, ShownUnit } from '../api/report.ts';

const SHARE = /^(utilization|efficiency)$|(Utilization|Share)$/;
const DOLLARS = /^dollars|Dollars$/;

export function shownAsOf(name: string, { axes, columns, metrics, run }: Experiment): ShownUnit | undefined {
  const axis = axes.flatMap((group) => group.axes).find((one) => one.name === name);
  if (axis || columns.some((column) => column.name === name)) return axis?.shownAs;
  const unit = metrics.find((metric) => metric.name === name)?.unit;
  if (unit === 'B') return operationOf(run).bytesShownAs;
  if (unit !== '') return undefined;
  return SHARE.test(name) ? 'percent' : DOLLARS.test(name) ? '$' : undefined;
}

export function shownColumn({ name, unit }: ReportColumn, experiment: Experiment): ReportColumn {
  const shownAs = shownAsOf(name, experiment);
  return { name, unit, ...(shownAs && { shownAs }) };
}

/** Claims about the memory of a plan have its unit. */
export function shownClaim(claim: ClaimResult, { run }: Experiment): ClaimResult {
  const shownAs = (claim.sides ?? claim).unit === 'B' && operationOf(run).bytesShownAs;
  return shownAs ? { ...claim, shownAs } : claim;
}

/** Axes of a chart that show a single column get its unit. */
export function withShownUnits<M extends ChartModel>(model: M, experiment: Experiment): M {
  const shown = (axis: ChartModelAxis): ChartModelAxis => {
    const shownAs = shownAsOf(axis.label, experiment);
    const { title, ...others } = axis;
    return shownAs ? { ...others, shownAs, ...(title !== undefined && { title }) } : axis;
  };
  const colours = model.kind === 'heatmap' && { value: shown(model.value) };
  const summary = model.kind === 'heatmap' ? model.summary : undefined;
  const others = summary?.others?.map((other) => ({ ...other, value: shown(other.value) }));
  return {
    ...model,
    x: shown(model.x),
    y: shown(model.y),
    ...colours,
    ...(others && { summary: { ...summary, others } }),
  };
}
