/** Warns where only the name of a metric decides whether `min` or `max` over an axis skips diverged points. */

import type { MetricTraits } from '../../../runtime/api/plan.ts';
import { normalForm } from '../../../runtime/base/expr/normal-form.ts';
import { namesIn } from '../../../runtime/base/expr/walk.ts';
import { directionByName, foldedName } from '../../../runtime/report/statistics/direction-by-name.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { isItem } from '../bodies/items.ts';
import { type Context, sourceText } from '../context.ts';
import { findAxis } from '../expectation.ts';
import { withColumns } from '../functions/tabulate.ts';
import { code, replaceLikelyBy, warning } from '../issues.ts';
import { metricNamed } from '../operations/metrics-of.ts';
import { elaborate } from '../values/elaborate-expression.ts';
import { foldOfCall } from '../values/elaborate-fold.ts';
import { itemsOfOver } from './named-axis.ts';

export function checkDirections(
  experiment: ast.Experiment,
  traits: Readonly<Record<string, MetricTraits>>,
  context: Context,
): void {
  for (const call of nodesIn(experiment).filter(ast.isCall)) {
    const fold = foldOfCall(call)?.name;
    if (!fold || !itemsOfOver(call).some((item) => findAxis(call, sourceText(item)))) continue;
    const node = foldedValue(call);
    const { expr } = elaborate(node, { ...context, phase: 'result', report: () => {} });
    // A goal can state the direction of a column.
    if (!node || !expr || [...namesIn(expr)].some((name) => traits[name]?.better)) continue;
    const metric = foldedName(fold, normalForm(withColumns(expr, node, context)));
    if (!metric || !metricNamed(node, metric, context.catalog) || traits[metric]?.better) continue;
    const better = directionByName(fold, metric);
    if (!better) continue;
    const stated = `${better}IsBetter(${sourceText(node)})`;
    const message = `${code(fold)} skips diverged points only because the name ${code(metric)} suggests that ${better} is better`;
    const issue = warning('metric/direction-by-name', message, `state the direction with ${code(stated)}`);
    context.report({ ...issue, fixes: [replaceLikelyBy(stated)], spot: { node } });
  }
}

/** The argument of a fold, without the selections of points and the means around it. */
function foldedValue(call: ast.Call): ast.Expression | undefined {
  let value: ast.Expression | undefined = call.args.find(({ name }) => name !== 'over' && name !== 'where')?.value;
  while ((ast.isIndex(value) && !isItem(value)) || (ast.isGroup(value) && value.items.length === 1))
    value = ast.isIndex(value) ? value.target : value.items[0];
  return ast.isCall(value) && foldOfCall(value)?.name === 'mean' ? foldedValue(value) : value;
}
