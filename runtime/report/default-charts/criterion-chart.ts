/** The default chart of the quantity that decides a sweep, for operations whose other default charts do not show it over an axis. */
import type { ChartModel, ChartPoint, ChartSeries, ReportColumn } from '../../api/report.ts';
import { groupBy } from '../../base/group-by.ts';
import { byX, scaleFor } from '../../charts/build/series.ts';
import { axesAt } from '../chart-groups.ts';
import type { Standings } from '../comparison/compare.ts';
import { type Entry, isComplete } from '../comparison/ranking.ts';
import { commonLevel, criterionText } from '../comparison/sentences/phrases.ts';
import type { Study } from '../comparison/study.ts';
import { earliestOf } from '../comparison/verdict.ts';
import { couplingOf } from './coupled-axes.ts';
import { MOST_LINES } from './draws-courses.ts';
import { chartOverAxes, isScale, mainAxis } from './over-axes.ts';

/** At most one chart. It follows `earlier`, so that those keep their numbers. */
export function criterionCharts(standings: Standings, earlier: readonly ChartModel[], study: Study): ChartModel[] {
  const { form } = standings.criterion;
  return chartsOf(standings, earlier, study).map((chart) => ({ ...chart, criterion: form }));
}

function chartsOf(standings: Standings, earlier: readonly ChartModel[], study: Study): readonly ChartModel[] {
  const { experiment, results } = study;
  const { form, quantity } = standings.criterion;
  const axis = mainAxis(experiment, results);
  const entries = standings.rankings.flatMap((ranking) => ranking.entries);
  // A line would not show which plans do not fit.
  if (!axis || !entries.some(isComplete) || entries.some(({ score }) => score.shortfall === 'unfit')) return [];
  const isNumeric = isScale({ axis, experiment, results });
  const overAxes = earlier.filter(
    (chart) => chart.kind === 'heatmap' || !(chart.draw || chart.isStacked || chart.kind === 'scatter'),
  );
  // Among a few named candidates, curves and stacked bars already show who leads.
  if (!isNumeric && overAxes.length === 0) return [];
  if (form === 'arrival') return isNumeric ? arrivalCharts(axis, entries.filter(isComplete), standings, study) : [];
  const isDrawn = overAxes.some((chart) => (chart.kind === 'heatmap' ? chart.value : chart.y).label === quantity.label);
  return isDrawn ? [] : chartOverAxes({ name: quantity.label, unit: quantity.unit }, experiment, results);
}

/** Arrivals are no column, so their points come from the comparison. Those at different levels do not belong on one line. */
function arrivalCharts(
  axis: ReportColumn,
  entries: readonly Entry[],
  standings: Standings,
  study: Study,
): ChartModel[] {
  const { grid, describePoint } = study.results;
  const level = commonLevel(standings);
  const along = [axis.name, ...couplingOf(axis.name, study.experiment, study.results).following];
  const others = [...standings.field.candidates, ...standings.field.conditions].filter((name) => !along.includes(name));
  const keyOf = grid.keyBy(others);
  const lines = [
    ...groupBy(
      entries.toSorted((a, b) => a.point - b.point),
      ({ point }) => keyOf(point),
    ).values(),
  ];
  if (level === undefined || lines.length > MOST_LINES) return [];
  const label = criterionText(standings.criterion, level);
  const hasRanges = entries.some(({ score }) => earliestOf(score) !== undefined);
  const pointOf = ({ point, score }: Entry): ChartPoint => ({
    x: Number(grid.valueAt(point, axis.name)),
    y: score.value,
    ...(hasRanges && { low: earliestOf(score) ?? score.value, high: score.value }),
  });
  const series = lines.map(
    (line): ChartSeries => ({
      name: describePoint(line[0].point, new Set(others)) || label,
      points: line.map(pointOf).sort(byX),
      ...axesAt(grid, line[0].point, others),
    }),
  );
  return [
    {
      kind: 'line',
      title: `${label} over ${axis.name}`,
      x: { label: axis.name, unit: axis.unit, scale: scaleFor(grid.valuesOf(axis.name).map(Number)) },
      y: { label, unit: standings.criterion.quantity.unit, scale: scaleFor(entries.map(({ score }) => score.value)) },
      series,
      ...(hasRanges && { caption: 'Points are upper bounds; each range begins at the earliest possible arrival.' }),
      isDefault: true,
    },
  ];
}
