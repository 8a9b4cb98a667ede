/** Evaluates an expression in the checker, for each combination of the axes that it reads. */

import { AstUtils } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import type { Finding } from '../../../runtime/api/issue.ts';
import { isKindValue } from '../../../runtime/base/expr/evaluate.ts';
import { exprOfValue } from '../../../runtime/base/expr/expr-of-value.ts';
import { namesIn, substituted } from '../../../runtime/base/expr/walk.ts';
import { groupBy } from '../../../runtime/base/group-by.ts';
import { computeValue } from '../../../runtime/bodies/compute-value.ts';
import { asFinding } from '../../../runtime/bodies/finding.ts';
import { createInterpreter } from '../../../runtime/bodies/interpreter.ts';
import { withTopologyBudget } from '../../../runtime/bodies/topology-budget.ts';
import * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { axesOf } from '../expectation.ts';
import { createContentCache } from '../values/content-cache.ts';

/** Statements for all rows of a table: less than a tenth of a second, so that typing does not wait. */
export const CHECK_BUDGET = 3_000_000;

/** A table is searched row by row. */
const MAX_ROWS = 1000;

/** `unknown`: the expression reads more than constants and the axes of `vary`. `slow`: it exceeds the budget. */
export type Tabulated = Expr | Finding | 'unknown' | 'slow';

type Row = ReadonlyMap<string, Value>;

const known = createContentCache<Tabulated>();

export function tabulate(written: Expr, node: ast.Expression, context: Context): Tabulated {
  const expr = withColumns(written, node, context);
  const names = [...namesIn(expr)];
  const rows = rowsOf(names, node, context);
  if (!rows) return 'unknown';
  const keys = rows.map((row) => names.map((name) => row.get(name) as Value));
  return known(context.catalog, [expr, keys], () => {
    const values = computeRows(expr, rows, context.catalog);
    if (!Array.isArray(values)) return values;
    return names.length === 0 ? exprOfValue(values[0]) : lookupInTable(names, keys, values);
  });
}

/** The expression with the columns that it reads written out. */
export function withColumns(expr: Expr, node: ast.Expression, context: Context): Expr {
  const names = namesIn(expr);
  const lines = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements ?? [];
  const columns = lines.filter(ast.isLetDeclaration).flatMap((column) => {
    const found = names.has(column.name) && context.declarations.get(column);
    return found && found !== 'open' && found.expr
      ? [[column.name, withColumns(found.expr, node, context)] as const]
      : [];
  });
  return substituted(expr, Object.fromEntries(columns));
}

/** The combinations of the values of these axes; `undefined` if a name is not such an axis, or if there are too many. */
function rowsOf(names: readonly string[], node: ast.Expression, { axisValues }: Context): readonly Row[] | undefined {
  const axes = axesOf(AstUtils.getContainerOfType(node, ast.isExperiment)).filter(
    ({ name, $container: vary }) => names.includes(name) && !vary.searched && axisValues.has(name),
  );
  if (axes.length !== names.length) return undefined;
  let rows: readonly Row[] = [new Map()];
  for (const together of groupBy(axes, ({ $container }) => $container).values()) {
    const columns = together.map(({ name }) => [name, axisValues.get(name) ?? []] as const);
    const [[, first]] = columns;
    if (rows.length * first.length > MAX_ROWS) return undefined;
    rows = rows.flatMap((row) =>
      first.map((_, i) => new Map([...row, ...columns.map(([name, values]) => [name, values[i]] as const)])),
    );
  }
  return rows;
}

function computeRows(expr: Expr, rows: readonly Row[], catalog: Catalog): Value[] | Finding | 'slow' {
  const interpreter = createInterpreter(CHECK_BUDGET);
  const compute = (row: Row): Value => computeValue(expr, (name) => row.get(name) as Value, catalog, interpreter);
  try {
    return withTopologyBudget(CHECK_BUDGET / rows.length, () => rows.map(compute)) ?? 'slow';
  } catch (error) {
    const finding = asFinding(error);
    return interpreter.left < 0 ? 'slow' : finding;
  }
}

/** `[row[1] for row in table if row[0] == [a, b]][0]` */
function lookupInTable(names: readonly string[], keys: readonly Value[], values: readonly Value[]): Expr {
  // No axis can have this name.
  const name = 'table row';
  const itemOf = (target: Expr, index: number): Expr => ({ op: 'index', target, indices: [exprOfValue(index)] });
  const key: Expr = { op: 'list', items: names.map((axis) => ({ op: 'name', name: axis })) };
  const matches: Expr = {
    op: 'comprehension',
    item: itemOf({ op: 'name', name }, 1),
    bindings: [{ name, values: exprOfValue(keys.map((one, i) => [labelsIn(one), values[i]])) }],
    filter: { op: 'binary', operator: '==', left: itemOf({ op: 'name', name }, 0), right: key },
  };
  return itemOf(matches, 0);
}

/** A kind equals its label. */
function labelsIn(value: Value): Value {
  if (Array.isArray(value)) return value.map(labelsIn);
  return isKindValue(value) ? value.label : value;
}
