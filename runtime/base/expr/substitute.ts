/** Replaces free names by expressions, without letting a loop variable capture a name of the replacement. */
import type { Expr, Value } from '../../api/expr.ts';
import { evaluate, type Scope } from './evaluate.ts';
import { exprOfValue } from './expr-of-value.ts';
import { type Comprehension, mapParts, namesIn } from './walk.ts';

/** A variable name that no file can contain. */
export const primed = (name: string): string => `${name}'`;

/** `replace` returns `undefined` for a name that stays. */
export function substitute(expr: Expr, replace: (name: string) => Expr | undefined): Expr {
  if (expr.op === 'name') return replace(expr.name) ?? expr;
  const safe = expr.op === 'comprehension' ? withoutCapture(expr, replace) : expr;
  return mapParts(safe, (part, bound) =>
    substitute(part, bound.length === 0 ? replace : (name) => (bound.includes(name) ? undefined : replace(name))),
  );
}

function withoutCapture(expr: Comprehension, replace: (name: string) => Expr | undefined): Expr {
  const inserted = new Set<string>();
  for (const name of namesIn(expr)) namesIn(replace(name) ?? { op: 'name', name }, inserted);
  return expr.bindings.some(({ name }) => inserted.has(name)) ? withPrimedVariables(expr, inserted) : expr;
}

/** Renames the variables, so that they differ from all names of a file, and from `taken`. */
export function withPrimedVariables(expr: Comprehension, taken: ReadonlySet<string> = new Set()): Comprehension {
  const used = namesIn(expr, new Set(taken));
  const renamed = new Map<string, Expr>();
  const names = expr.bindings.map((binding) => {
    let name = primed(binding.name);
    while (used.has(name)) name = primed(name);
    used.add(name);
    renamed.set(binding.name, { op: 'name', name });
    return name;
  });
  const inner = mapParts(expr, (part, bound) =>
    substitute(part, (name) => (bound.includes(name) ? renamed.get(name) : undefined)),
  ) as Comprehension;
  return { ...inner, bindings: inner.bindings.map(({ values }, i) => ({ name: names[i], values })) };
}

/** The values of the variables in each iteration that passes the filter. @throws EvaluationError */
function iterationsOf(
  { bindings, filter }: Pick<Comprehension, 'bindings' | 'filter'>,
  scope: Scope,
): readonly ReadonlyMap<string, Value>[] {
  const item: Expr = { op: 'list', items: bindings.map(({ name }) => ({ op: 'name', name })) };
  const rows = evaluate({ op: 'comprehension', item, bindings, filter }, scope) as readonly (readonly Value[])[];
  return rows.map((row) => new Map(bindings.map(({ name }, i) => [name, row[i]])));
}

export const withValues = (expr: Expr, values: ReadonlyMap<string, Value>): Expr =>
  substitute(expr, (name) => (values.has(name) ? exprOfValue(values.get(name) as Value) : undefined));

/** The expression of each item that a comprehension has in a scope. @throws EvaluationError */
export const itemsIn = (expr: Comprehension, scope: Scope): readonly Expr[] =>
  iterationsOf(expr, scope).map((values) => withValues(expr.item, values));
