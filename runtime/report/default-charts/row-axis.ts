/** Adds an axis that names each row of a tuple, for charts in which no single axis tells the rows apart. */
import type { Experiment } from '../../api/plan.ts';
import type { ChartModelAxis, ReportColumn } from '../../api/report.ts';
import { rowsOf } from '../../base/expr/axis-values.ts';
import { exprOfValue } from '../../base/expr/expr-of-value.ts';
import { countPoints } from '../../base/expr/grid.ts';
import { collectResults, type Results } from '../results/results.ts';

/** A sweep, and the axis over which it is drawn. */
export interface DrawnSweep {
  readonly experiment: Experiment;
  readonly results: Results;
  readonly axis: ReportColumn;
  /** For an added axis. The label is an axis of the file, so that the options of the panel can use it. */
  readonly shown?: Pick<ChartModelAxis, 'label' | 'title'>;
}

/** Replaces the axis by one with values such as `edge = 50 GB/s, trunk = 25 GB/s`, unless a text already names each row. */
export function overRows({ experiment, results, axis }: DrawnSweep): DrawnSweep {
  const { grid } = results;
  const varied = grid.companions(axis.name).filter((name) => grid.valuesOf(name).length > 1);
  if (varied.length < 2) return { experiment, results, axis };
  const text = varied.find((name) => grid.determinesRow(name) && typeof grid.valueAt(0, name) === 'string');
  if (text) return { experiment, results, axis: { name: text, unit: '' } };
  const added = { name: varied.join(', '), unit: '' };
  const index = experiment.axes.findIndex(({ axes }) => axes.some(({ name }) => name === axis.name));
  const tuple = experiment.axes[index];
  const stride = countPoints(experiment.axes.slice(index + 1));
  const rows = rowsOf(tuple).map((row, i) =>
    [...row, results.describePoint(i * stride, new Set(varied))].map(exprOfValue),
  );
  const axes = experiment.axes.with(index, { axes: [...tuple.axes, added], values: { form: 'list', rows } });
  const named = { ...experiment, axes };
  const runs = results.finished.filter((run) => run !== undefined);
  return {
    experiment: named,
    results: collectResults(named, runs, runs.length < results.finished.length ? 'skipped' : 'pending'),
    axis: added,
    shown: { label: axis.name, title: added.name },
  };
}
