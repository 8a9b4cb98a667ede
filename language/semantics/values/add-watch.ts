/** Adds the metrics that runs record for `stepsTo(...)` and `min(..., over: step)`. */
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import type { WatchSpec } from '../../../runtime/api/run.ts';
import { toAxisValue } from '../../../runtime/base/expr/axis-values.ts';
import { exprOfValue } from '../../../runtime/base/expr/expr-of-value.ts';
import { MAX_UNROLLED_ITEMS } from '../../../runtime/base/expr/normal-form.ts';
import { withValues } from '../../../runtime/base/expr/substitute.ts';
import { type Comprehension, namesIn } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import { localsAround } from '../bodies/body-locals.ts';
import { elaborateIteration } from '../bodies/elaborate-lists.ts';
import { type Context, constantOf, sourceText } from '../context.ts';
import { readsLoopVariable, withoutCatalog } from '../functions/precompute.ts';
import { withColumns } from '../functions/tabulate.ts';
import { code, simpleError } from '../issues.ts';
import { canonicalText } from './canonical-text.ts';

type Watch = Omit<WatchSpec, 'name'> & { readonly unit: string };

/**
 * Returns the expression that reads the metric, or `undefined` after an error. In a comprehension, each value of the
 * loop variables has its own metric.
 */
export function addWatch(node: ast.Call, watch: Watch, context: Context): Expr | undefined {
  const refuse = (errorCode: string, problem: string, hint: string): undefined => {
    context.report({ ...simpleError(errorCode, `${code(sourceText(node))} ${problem}`, hint), spot: { node } });
  };
  const bindings = readsLoopVariable(watch.condition, node, context) ? loopsRead(watch.condition, node, context) : [];
  if (!bindings) return undefined;
  const variables: Expr = { op: 'list', items: bindings.map(({ name }) => ({ op: 'name', name })) };
  const loop: Expr = { op: 'comprehension', item: variables, bindings, filter: null };
  const rows = constantOf(withColumns(loop, node, context)) as readonly (readonly Value[])[] | undefined;
  if (!rows || rows.length > MAX_UNROLLED_ITEMS) {
    const problem = `is recorded during the run, so its loop needs a constant list of at most ${MAX_UNROLLED_ITEMS} values`;
    return refuse('name/not-yet', problem, 'loop over constants, and combine them with axes inside of the call');
  }
  let selection: Expr | undefined;
  for (const row of rows) {
    const values = new Map(bindings.map(({ name }, i) => [name, row[i]]));
    const condition = withoutCatalog(withValues(watch.condition, values), node, context);
    if (!condition) {
      const problem = 'calls a network function or a plugin, which cannot be evaluated at each step';
      return refuse('fn/unknown-arguments', problem, 'pass only constants and axes of `vary` to it');
    }
    const suffix = [...values].map(([variable, value]) => ` for ${variable} = ${toAxisValue(value)}`);
    const name = canonicalText(node) + suffix.join('');
    context.watches.set(name, { name, ...watch, condition });
    const metric: Expr = { op: 'name', name };
    const isRow: Expr = { op: 'binary', operator: '==', left: variables, right: exprOfValue(row) };
    selection = selection ? { op: 'if', condition: isRow, whenTrue: metric, whenFalse: selection } : metric;
  }
  // An empty loop never evaluates its item.
  return selection ?? exprOfValue(0);
}

/** The loops around the node on which an expression depends, outermost first. `undefined` if one has an error. */
function loopsRead(expr: Expr, node: ast.Call, context: Context): Comprehension['bindings'] | undefined {
  const around = [...new Set(localsAround(node).map(({ $container }) => $container))].filter(ast.isIteration);
  const lists = [...new Set(around.map(({ $container }) => $container))];
  const innermostFirst = lists.flatMap((list) => around.filter(({ $container }) => $container === list).reverse());
  const names = namesIn(expr);
  const bindings: Comprehension['bindings'][number][] = [];
  for (const iteration of innermostFirst) {
    const binding = elaborateIteration(iteration, { ...context, report: () => {} });
    if (!binding) return undefined;
    if (!names.has(binding.name)) continue;
    bindings.unshift(binding);
    namesIn(binding.values, names);
  }
  return bindings;
}
