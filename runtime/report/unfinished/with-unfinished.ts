/**
 * Adds unfinished runs to a report. Its rows, claims, searches and answer are computed before, from finished runs
 * only, so an unfinished run cannot change them.
 */
import type { Experiment } from '../../api/plan.ts';
import type { ChartModel, ExperimentReport } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import { STOPPED_BY_USER, type UnfinishedRecord, type UnfinishedRun } from '../../api/unfinished.ts';
import { printOnAxis } from '../../base/expr/axis-values.ts';
import { groupAt } from '../../base/expr/row-at.ts';
import { isCurveChart } from '../../charts/drawing/is-curve.ts';
import { isSummary } from '../../charts/tables/summary-table.ts';
import { SEED } from '../table/rows.ts';
import { asFailure, firstOfPoints, marked, unfinishedIn } from './curves.ts';
import { latestValues } from './latest-values.ts';
import { runsChart } from './runs-chart.ts';

type DrawCharts = (experiment: Experiment, records: readonly RunRecord[]) => readonly ChartModel[];

/** `draw` creates the charts of a report. */
export function withUnfinished(
  report: ExperimentReport,
  experiment: Experiment,
  records: readonly RunRecord[],
  draw: DrawCharts,
): ExperimentReport {
  const runs = unfinishedIn(experiment, records);
  if (runs.length === 0) return report;
  const seed = records.find((record) => record.type === 'header')?.seed ?? experiment.seed;
  const axesOf = ({ axes, repeat }: UnfinishedRecord): UnfinishedRun['axes'] => ({ ...axes, [SEED]: seed + repeat });
  const nameOf = (run: UnfinishedRecord): string =>
    report.axes
      .filter(
        ({ name }) => Object.hasOwn(run.axes, name) || (name === SEED && (experiment.repeat > 1 || run.repeat > 0)),
      )
      .map((axis) => `${axis.name} = ${printOnAxis(axesOf(run)[axis.name], axis)}`)
      .join(', ');

  // The default charts of a tuned comparison show only the best finished runs.
  const isTuned = experiment.charts.length === 0 && report.charts.some(isSummary);
  const charts = isTuned
    ? report.charts
    : experiment.search
      ? withTrials(report.charts, experiment, runs, nameOf, draw)
      : withPoints(report.charts, experiment, records, runs, draw);
  const showsCurves = charts.some(
    (chart) => isCurveChart(chart) && chart.series.some(({ points }) => points.length > 0),
  );
  const showsAll =
    showsCurves &&
    !isTuned &&
    (experiment.search ? experiment.charts.length > 0 : runs.every(({ repeat }) => repeat === 0));
  return {
    ...report,
    failures: report.failures.filter(({ code }) => code !== STOPPED_BY_USER),
    charts: showsAll ? charts : [...charts, runsChart(experiment, records, runs, nameOf)],
    unfinished: runs.map((run) => {
      const { state, step, maxSteps, left } = run;
      return { axes: axesOf(run), state, step, maxSteps, ...(left && { left }), latest: latestValues(run, experiment) };
    }),
  };
}

function withPoints(
  charts: readonly ChartModel[],
  experiment: Experiment,
  records: readonly RunRecord[],
  runs: readonly UnfinishedRecord[],
  draw: DrawCharts,
): readonly ChartModel[] {
  const added = firstOfPoints(runs, records);
  if (added.length === 0) return charts;
  const drawn = draw({ ...experiment, claims: [] }, [...records, ...added.map(asFailure)]);
  if (!drawn.some(isCurveChart)) return charts;
  return drawn.flatMap((chart, i) => (isCurveChart(chart) ? marked(chart, charts[i], runs) : (charts[i] ?? [])));
}

/** Each trial is drawn as an experiment with one point, because it has no place in its search yet. */
function withTrials(
  charts: readonly ChartModel[],
  { search: _, ...experiment }: Experiment,
  runs: readonly UnfinishedRecord[],
  nameOf: (run: UnfinishedRecord) => string,
  draw: DrawCharts,
): readonly ChartModel[] {
  return charts.map((chart, i) => {
    if (!isCurveChart(chart) || !experiment.charts[i]) return chart;
    const added = runs.flatMap((run) => {
      const axes = experiment.axes.map((group) => groupAt(group, run.axes));
      const alone = { ...experiment, axes, repeat: 1, claims: [], charts: [experiment.charts[i]] };
      const [own] = draw(alone, [{ ...asFailure(run), point: 0, repeat: 0 }]);
      const series = isCurveChart(own) ? own.series.filter(({ role }) => !role) : [];
      const { facets } = chart;
      const facet = facets?.plots.findIndex(({ value }) => String(value) === String(run.axes[facets.axis]));
      return facet === -1
        ? []
        : series.map(({ look: _, ...one }) => ({
            ...one,
            name: [nameOf(run), one.quantity].filter(Boolean).join(', '),
            ...(facets && { facet }),
          }));
    });
    const { note: __, ...drawn } = chart;
    const finished = chart.series.filter(({ points }) => points.length > 0);
    return marked({ ...drawn, series: [...finished, ...added] }, chart, runs);
  });
}
