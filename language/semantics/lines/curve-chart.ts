/** Recognizes the `chart` lines that draw runs over their progress. */
import { PROGRESS_METRICS } from '../../../runtime/charts/drawing/progress-metrics.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import type { Context } from '../context.ts';
import { referredName } from '../names/referred-name.ts';
import { metricNamed } from '../operations/metrics-of.ts';

const argumentOf = ({ args }: ast.Chart, name: string): ast.Expression | undefined =>
  args.find((argument) => argument.name === name)?.value;

/** Whether it is a line whose x reads `step`, or a metric such as `wallClock`. */
export function isOverProgress(chart: ast.Chart, { catalog }: Context): boolean {
  const x = chart.kind === 'line' ? (argumentOf(chart, 'x') ?? chart.args[0]?.value) : undefined;
  return (x ? [x, ...nodesIn(x)] : []).filter(ast.isNameReference).some((node) => {
    if (node.target?.ref) return false;
    const name = referredName(node);
    return name === 'step' || PROGRESS_METRICS.includes(metricNamed(node, name, catalog)?.name ?? '');
  });
}

/** Without a trace, a line over `wallClock` connects the ends of runs. If it has only one point per line, it draws their curves. */
export function drawsStoredCurves(chart: ast.Chart, { statements }: ast.Experiment, context: Context): boolean {
  if (!statements.some(ast.isTrain) || !isOverProgress(chart, context)) return false;
  const shown = ['series', 'facet']
    .map((name) => argumentOf(chart, name))
    .filter(ast.isNameReference)
    .map(referredName);
  return statements.filter(ast.isVary).every(({ axes }) => axes.some(({ name }) => shown.includes(name)));
}
