/** Traverses expression trees: subexpressions, and the names that they read. */
import { type BodyStatement, statementsIn } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';

/** The direct subexpressions. */
export function partsOf(expr: Expr): readonly Expr[] {
  switch (expr.op) {
    case 'literal':
    case 'name':
      return [];
    case 'list':
      return expr.items;
    case 'kind':
      return Object.values(expr.args);
    case 'at':
      return [expr.target, ...Object.values(expr.axes)];
    case 'unary':
      return [expr.value];
    case 'binary':
      return [expr.left, expr.right];
    case 'call':
      return expr.args;
    case 'index':
      return [expr.target, ...expr.indices];
    case 'span':
      return expr.by ? [expr.from, expr.to, expr.by] : [expr.from, expr.to];
    case 'comprehension':
      return [...expr.bindings.map(({ values }) => values), ...(expr.filter ? [expr.filter] : []), expr.item];
    case 'if':
      return [expr.condition, expr.whenTrue, expr.whenFalse];
    // The body of the function only reads its own parameters.
    case 'apply':
      return expr.args;
    case 'fold':
      return [expr.target, ...expr.args];
  }
}

/** Applies `replace` to each part of an operator, condition or call. Returns nothing for other expressions. */
export function withParts(expr: Expr, replace: (part: Expr) => Expr): Expr | undefined {
  switch (expr.op) {
    case 'unary':
      return { ...expr, value: replace(expr.value) };
    case 'binary':
      return { ...expr, left: replace(expr.left), right: replace(expr.right) };
    case 'if':
      return {
        ...expr,
        condition: replace(expr.condition),
        whenTrue: replace(expr.whenTrue),
        whenFalse: replace(expr.whenFalse),
      };
    case 'call':
    case 'apply':
      return { ...expr, args: expr.args.map(replace) };
    default:
      return undefined;
  }
}

/** The same for all expressions that can read results. Others are returned unchanged. */
export function mapParts(expr: Expr, replace: (part: Expr) => Expr): Expr {
  switch (expr.op) {
    case 'at': {
      const axes = Object.entries(expr.axes).map(([axis, value]) => [axis, replace(value)]);
      return { ...expr, target: replace(expr.target), axes: Object.fromEntries(axes) };
    }
    case 'fold':
      return { ...expr, target: replace(expr.target), args: expr.args.map(replace) };
    case 'index':
      return { ...expr, target: replace(expr.target), indices: expr.indices.map(replace) };
    case 'list':
      return { ...expr, items: expr.items.map(replace) };
    case 'comprehension':
      return { ...expr, item: replace(expr.item), filter: expr.filter && replace(expr.filter) };
    default:
      return withParts(expr, replace) ?? expr;
  }
}

/** All names that an expression reads: axes, columns and metrics. */
export function namesIn(expr: Expr, names: Set<string> = new Set()): Set<string> {
  if (expr.op === 'name') names.add(expr.name);
  if (expr.op !== 'comprehension') {
    for (const part of partsOf(expr)) namesIn(part, names);
    return names;
  }
  const own = new Set(expr.bindings.map(({ name }) => name));
  for (const part of partsOf(expr)) for (const name of namesIn(part)) if (!own.has(name)) names.add(name);
  return names;
}

export type CallExpr = Extract<Expr, { op: 'call' }>;

/** The expressions of a statement that a function can have, without the expressions of its blocks. */
export function exprsOfStatement(statement: BodyStatement): readonly Expr[] {
  if (statement.do === 'for') return statement.bindings.map(({ values }) => values);
  if (statement.do === 'assign') return [...statement.indices, statement.value];
  if ('value' in statement) return [statement.value];
  return 'condition' in statement ? [statement.condition] : [];
}

/** The expressions in the `fn` that an expression calls. */
export function calledExprs(expr: Expr): readonly Expr[] {
  if (expr.op === 'apply') return [expr.body];
  return expr.op === 'call' && expr.definition
    ? statementsIn(expr.definition.statements).flatMap(exprsOfStatement)
    : [];
}

/** The first matching call, also inside the functions of the file that the expression calls. */
export function findCall(expr: Expr, matches: (call: CallExpr) => boolean): CallExpr | undefined {
  // Constants share their subexpressions, so each is visited once.
  const queue = new Set([expr]);
  for (const one of queue) {
    if (one.op === 'call' && matches(one)) return one;
    for (const part of [...calledExprs(one), ...partsOf(one)]) queue.add(part);
  }
  return undefined;
}

/** The expression with these expressions in the place of their names. */
export function substituted(expr: Expr, values: Readonly<Record<string, Expr>>): Expr {
  const names = [...namesIn(expr)].filter((name) => Object.hasOwn(values, name));
  if (names.length === 0) return expr;
  if (expr.op === 'name') return values[expr.name];
  if (expr.op !== 'kind') return { op: 'apply', params: names, args: names.map((name) => values[name]), body: expr };
  const args = Object.entries(expr.args).map(([name, arg]) => [name, substituted(arg, values)]);
  return { ...expr, args: Object.fromEntries(args) };
}
