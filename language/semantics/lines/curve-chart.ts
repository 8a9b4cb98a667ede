/** Recognizes the `chart` lines that draw runs over their progress. */
import type { AstNode } from 'langium';
import { PROGRESS_METRICS } from '../../../runtime/charts/drawing/progress-metrics.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import type { Context } from '../context.ts';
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
