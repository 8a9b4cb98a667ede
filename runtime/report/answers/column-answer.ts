/** The answer of a first chart that draws one column over a numeric axis, of which the last metrics of a run say nothing. */

import { shownUnit } from '../../base/units/format.ts';
import { groupLabel } from '../../charts/drawing/drawn-axes.ts';
import { separates } from '../comparison/compare.ts';
import { compareBy } from '../comparison/compare-by.ts';
import { type Draft, draftOf, withCaveat } from '../comparison/sentences/draft.ts';
import { directionWord } from '../comparison/sentences/trend.ts';
import { quantityOf, type Study } from '../comparison/study.ts';
import { numericAxis } from '../comparison/trends/numeric-axes.ts';
import { endOf, type SweepPoint } from '../comparison/trends/sweep.ts';
import { monotonicTrend, type Trend } from '../comparison/trends/trend.ts';
import { isNumeric } from '../looks/point-names.ts';
import { figureIn } from '../question/chart-objective.ts';
import type { DescribedChart } from './chart-answer.ts';
import { rounded } from './words.ts';

interface ColumnAnswer {
  readonly statement: Draft;
  readonly trend: Trend;
}

/** `undefined` unless the column is monotonic, and its values differ clearly. */
export function columnAnswer({ model, question }: DescribedChart, study: Study): ColumnAnswer | undefined {
  const { experiment, results } = study;
  if (model.kind !== 'line' || model.hasBounds || model.unreached?.length) return undefined;
  if (model.facets || model.series.filter(({ role }) => !role).length !== 1) return undefined;
  const x = figureIn(experiment.charts[0], 'x');
  const y = figureIn(experiment.charts[0], 'y');
  if (!x || !results.grid.axes.some(({ name }) => name === x.label && isNumeric(name, results))) return undefined;
  if (!y || !experiment.columns.some(({ name }) => name === y.label)) return undefined;
  const { main } = compareBy(study, { figure: y, better: question?.better ?? 'lower' });
  const trend = main.rankings.length === 1 && separates(main) && monotonicTrend(main, numericAxis(x.label, results));
  if (!trend) return undefined;

  const xUnit = shownUnit(quantityOf(x, experiment));
  const placed = (point: SweepPoint): string =>
    `${rounded(point.value, shownUnit(main.criterion.quantity))} at ${x.label} = ${groupLabel(point.x, xUnit)}`;
  const [first] = trend.sweep;
  const end = trend.flatFrom ?? endOf(trend.sweep);
  const text = `The ${y.label} ${directionWord(trend)} from ${placed(first)} to ${placed(end)}${trend.flatFrom ? ' and above' : ''}`;
  const data = { quantity: y.label, from: first.value, to: end.value };
  return { trend, statement: withCaveat(draftOf('chart/trend', text, data), main.caveat) };
}
