/** Recognizes the `chart` lines that draw runs over their progress. */
import type { AstNode } from 'langium';
import type { ChartArg } from '../../../runtime/api/plan.ts';
import { toAxisValue } from '../../../runtime/base/expr/axis-values.ts';
import { normalForm } from '../../../runtime/base/expr/normal-form.ts';
import { PROGRESS_METRICS } from '../../../runtime/charts/drawing/progress-metrics.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import type { Context } from '../context.ts';
import { findAxis } from '../expectation.ts';
import { withColumns } from '../functions/tabulate.ts';
import { referredName } from '../names/referred-name.ts';
import { metricNamed } from '../operations/metrics-of.ts';

const argumentOf = ({ args }: ast.Chart, name: string): ast.Expression | undefined =>
  args.find((argument) => argument.name === name)?.value;

const horizontalOf = (chart: ast.Chart): ast.Expression | undefined => argumentOf(chart, 'x') ?? chart.args[0]?.value;

/** Whether it is a line whose x reads `step`, or a metric such as `wallClock`. */
export function isOverProgress(chart: ast.Chart, context: Context): boolean {
  const x = chart.kind === 'line' ? horizontalOf(chart) : undefined;
  return (x ? [x, ...nodesIn(x)] : [])
    .filter(ast.isNameReference)
    .some((node) => !node.target?.ref && isProgress(referredName(node), node, context));
}

const isProgress = (name: string, place: AstNode, { catalog }: Context): boolean =>
  name === 'step' || PROGRESS_METRICS.includes(metricNamed(place, name, catalog)?.name ?? '');

/** Whether a line over `wallClock` or another cost has a single point per series, and so cannot join final values. */
export function drawsStoredCurves(
  chart: ast.Chart,
  x: ChartArg | undefined,
  { statements }: ast.Experiment,
  context: Context,
): boolean {
  if (!statements.some(ast.isTrain) || chart.kind !== 'line' || x?.is !== 'figure') return false;
  const position = normalForm(withColumns(x.figure.expr, chart, context));
  // A formula such as `wallClock[n: 2] / wallClock` need not grow during a run.
  if (position.op !== 'name' || findAxis(chart, position.name) || !isProgress(position.name, chart, context))
    return false;
  const shown = ['series', 'facet']
    .map((name) => argumentOf(chart, name))
    .filter(ast.isNameReference)
    .map(referredName);
  return statements.filter(ast.isVary).every((vary) => separatesPoints(shown, vary, context));
}

/** Whether the `shown` axes of a line have other values at each of its points. In `vary (a, b)`, a value of `a` can repeat. */
function separatesPoints(shown: readonly string[], { axes }: ast.Vary, { axisValues }: Context): boolean {
  const lists = axes.filter(({ name }) => shown.includes(name)).map(({ name }) => axisValues.get(name) ?? []);
  if (lists.length === 0) return false;
  if (lists.length === axes.length) return true;
  const keys = lists[0].map((_, k) => JSON.stringify(lists.map((values) => toAxisValue(values[k]))));
  return keys.length > 0 && new Set(keys).size === keys.length;
}
