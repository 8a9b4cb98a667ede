/** Joins the reports of compared runs into one table and common charts. */
import type {
  Answer,
  Cell,
  ChartModel,
  ChartSeries,
  ExperimentReport,
  ReportColumn,
  SeriesChartModel,
} from '../../runtime/api/report.ts';
import { composeAnswer } from '../../runtime/base/notes/answer.ts';
import { answerNote, warningNote } from '../../runtime/base/notes/note.ts';
import { formatQuantity } from '../../runtime/base/units/format.ts';
import { mainMetric } from '../../runtime/host/runs/run-summary.ts';
import { ABSENT, type ComparedRun, inSweep } from './compared-runs.ts';

/** The chart with the index `place` in the report of a run. */
export interface ChartOfRun {
  readonly run: ComparedRun;
  readonly place: number;
  readonly model: ChartModel;
}

export function joinReports(runs: readonly ComparedRun[]): ExperimentReport {
  const reports = runs.map(({ report }) => report);
  const all = reports.flatMap(({ axes, metrics }) => [...axes, ...metrics]);
  // One column cannot hold numbers in different units.
  const mixed = new Set(
    all.filter((a) => all.some((b) => a.name === b.name && a.unit !== b.unit)).map(({ name }) => name),
  );
  const axes = distinct([
    ...runs[0].place.map(({ name, unit }) => ({ name, unit })),
    ...reports.flatMap((report) => report.axes),
  ])
    .map((column) => (mixed.has(column.name) ? { name: column.name, unit: '' } : column))
    .sort((a, b) => Number(a.name === 'seed') - Number(b.name === 'seed'));
  const metrics = distinct(reports.flatMap((report) => report.metrics)).filter(
    ({ name }) => !mixed.has(name) && !axes.some((column) => column.name === name),
  );
  const noAxes = Object.fromEntries(axes.filter(({ name }) => name !== 'seed').map(({ name }) => [name, ABSENT]));
  const noMetrics = Object.fromEntries(metrics.map(({ name }) => [name, null]));
  const placed = <T extends Readonly<Record<string, Cell>>>(run: ComparedRun, own: T) => ({
    ...noAxes,
    ...inSweep(run, own),
  });
  const sum = (of: (report: ExperimentReport) => number): number =>
    reports.reduce((total, report) => total + of(report), 0);
  const seeds = new Set(reports.map(({ progress }) => progress.seeds));
  return {
    experiment: reports[0].experiment,
    answer: bestRun(runs),
    title: `${runs.length} runs of ${[...new Set(reports.map(({ experiment }) => experiment))].join(', ')}`,
    axes,
    metrics,
    asked: [...new Set(reports.flatMap(({ asked = [] }) => asked))].filter((name) => Object.hasOwn(noMetrics, name)),
    directions: Object.fromEntries(reports.flatMap(({ directions = {} }) => Object.entries(directions))),
    engines: [],
    notes: [...mixed].map((name) => `\`${name}\` has different units in these runs, and is not compared`),
    rows: runs.flatMap((run) => run.report.rows.map((row) => placed(run, { ...noMetrics, ...row }))),
    statistics: runs.flatMap((run) =>
      (run.report.statistics ?? []).map((point) => ({ ...point, axes: placed(run, point.axes) })),
    ),
    failures: runs.flatMap((run) =>
      run.report.failures.map((failure) => ({ ...failure, axes: placed(run, failure.axes) })),
    ),
    expectations: runs.flatMap(({ name, report }) =>
      report.expectations.map(({ failing: _, ...claim }) => ({ ...claim, text: `${name}: ${claim.text}`, line: 0 })),
    ),
    charts: chartGroups(runs).map(joinCharts),
    progress: {
      done: sum(({ progress }) => progress.done),
      total: sum(({ progress }) => progress.total),
      ...(seeds.size === 1 && { seeds: reports[0].progress.seeds }),
    },
  };
}

/** Runs are only ranked if each has one point, because the points of two sweeps may have different tasks. */
function bestRun(runs: readonly ComparedRun[]): Answer | undefined {
  const ranked = runs.flatMap(({ name, report }) => {
    const metric = mainMetric(report);
    return metric ? [{ name, metric }] : [];
  });
  if (
    ranked.length < 2 ||
    !runs.every(hasOnePoint) ||
    ranked.some(({ metric }) => metric.name !== ranked[0].metric.name)
  )
    return undefined;
  const { name, unit, isHigherBetter } = ranked[0].metric;
  const value = (isHigherBetter ? Math.max : Math.min)(...ranked.map(({ metric }) => metric.best));
  const best = ranked.filter(({ metric }) => metric.best === value).map((run) => `\`${run.name}\``);
  const quantity = `${runs.some(({ report }) => report.progress.seeds) ? 'mean ' : ''}\`${name}\``;
  const owners = best.length === runs.length ? 'all runs' : best.join(' and ');
  const nLeftOut = runs.length - ranked.length;
  const text = `The ${isHigherBetter ? 'highest' : 'lowest'} ${quantity} is ${formatQuantity(value, unit)}, for ${owners}.`;
  const leftOut = `${nLeftOut} of ${runs.length} runs ${nLeftOut === 1 ? 'is' : 'are'} incomplete.`;
  return composeAnswer([
    answerNote('comparison/best', text, { quantity: name, value }),
    nLeftOut > 0 && warningNote('comparison/incomplete', leftOut, { count: nLeftOut }),
  ]);
}

export const hasOnePoint = ({ report }: ComparedRun): boolean => report.axes.every(({ name }) => name === 'seed');

const distinct = (columns: readonly ReportColumn[]): ReportColumn[] => [
  ...new Map(columns.map((column) => [column.name, column])).values(),
];

const isJoinable = (model: ChartModel): model is SeriesChartModel =>
  model.kind !== 'heatmap' && !model.isStacked && !model.contours && !model.networks;

/** Charts with the same axes form a group. Those that cannot be drawn over each other, such as heatmaps, stay alone. */
export function chartGroups(runs: readonly ComparedRun[]): readonly (readonly ChartOfRun[])[] {
  const groups = new Map<string, ChartOfRun[]>();
  for (const run of runs) {
    for (const [place, model] of run.report.charts.entries()) {
      const { kind, x, y, facets } = model;
      const axes = [kind, x.label, x.unit, y.label, y.unit, facets?.plots.map(({ value }) => value)];
      let key = isJoinable(model) ? JSON.stringify(axes) : run.id;
      while (groups.get(key)?.at(-1)?.run === run) key += '+';
      groups.set(key, [...(groups.get(key) ?? []), { run, place, model }]);
    }
  }
  return [...groups.values()];
}

export function joinCharts(group: readonly ChartOfRun[]): ChartModel {
  const models = group.map(({ model }) => model);
  if (!models.every(isJoinable)) return { ...models[0], title: `${group[0].run.name}: ${models[0].title}` };
  // An arrival depends on the other series of its chart.
  const contentOf = (one: ChartSeries): string => JSON.stringify({ ...one, arrival: undefined });
  const contents = models.map((model) => new Set(model.series.map(contentOf)));
  const isSingle =
    new Set(models.flatMap((model) => model.series.flatMap(({ name, role }) => (role ? [] : name)))).size === 1;
  const series = models.flatMap((model, i) =>
    model.series.flatMap((one) => {
      const content = contentOf(one);
      // A baseline that has not changed is drawn once.
      if (models.length > 1 && contents.every((all) => all.has(content)))
        return i > 0 ? [] : { ...one, name: one.role ? one.name : `each run: ${one.name}` };
      const { name } = group[i].run;
      return { ...one, name: isSingle && !one.role ? name : `${name}: ${one.name}` };
    }),
  );
  const axisOf = (side: 'x' | 'y') => {
    const { limits: _, ...axis } = models[0][side];
    const isPositive = series.every(({ points }) => points.every((point) => Number(point[side]) > 0));
    const logs = models.filter((model) => model[side].scale === 'log');
    const isLog = logs.length === models.length || (logs.length > 0 && isPositive);
    return { ...axis, scale: isLog ? 'log' : 'linear' } as const;
  };
  const incomplete = group
    .flatMap(({ run, model }) => (model.incomplete ? `${run.name}: ${model.incomplete}` : []))
    .join('; ');
  const isAlike = new Set(models.map((model) => model.caption)).size === 1;
  const caption = isAlike
    ? models[0].caption
    : group.flatMap(({ run, model }) => (model.caption ? `${run.name}: ${model.caption}` : [])).join(' ');
  const { kind, title, facets, isDefault, isPlane } = models[0];
  return {
    kind,
    title,
    x: axisOf('x'),
    y: axisOf('y'),
    series,
    isDefault,
    isPlane,
    facets: facets && {
      axis: facets.axis,
      plots: facets.plots.map((plot) => ({ title: plot.title, value: plot.value })),
    },
    ...(caption && { caption }),
    ...(incomplete && { incomplete }),
    ...(models.some(({ unfinished }) => unfinished) && { unfinished: 'some' }),
  };
}
