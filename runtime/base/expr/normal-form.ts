/**
 * Writes out the columns, function calls and short loops of an expression. Analyses that depend on the form of an
 * expression, such as its direction, read this normal form, so that they agree for all ways to write it.
 */
import type { Expr, Value } from '../../api/expr.ts';
import { isDeclaredCall, listCallName } from './call-names.ts';
import { EMPTY_SCOPE, EvaluationError, evaluate } from './evaluate.ts';
import { exprOfValue } from './expr-of-value.ts';
import { type PartialEvaluator, returnedExpr, type Variables } from './returned-expr.ts';
import { primed } from './substitute.ts';
import { type Comprehension, findCall, mapParts, type NamedExpr, namesIn, partsOf, readsOtherRuns } from './walk.ts';

/** A longer loop stays a loop. */
export const MAX_UNROLLED_ITEMS = 100;

/** A call or loop that would have more nodes stays as it is. */
const MAX_NODES = 2_000;

/** Nodes that may be visited in the calls and loops of one expression. */
const MAX_WORK = 20_000;

const NO_VARIABLES: Variables = new Map();

/** The remaining loop variables have names that no file can contain. */
export const normalForm = (expr: Expr, columns: readonly NamedExpr[] = []): Expr => createNormalizer(columns)(expr);

/** `readColumn` gets the normal form of a column, and returns what replaces its name. */
export function createNormalizer(
  columns: readonly NamedExpr[],
  readColumn: (normal: Expr, name: string) => Expr = (normal) => normal,
): (expr: Expr) => Expr {
  const known = new WeakMap<Expr, Expr>();

  function columnNamed(name: string): Expr | undefined {
    const column = columns.find((one) => one.name === name);
    return column && normalize(column.expr);
  }

  function normalize(expr: Expr): Expr {
    const normal = known.get(expr) ?? new Normalizer(columnNamed, readColumn, expr).reduce(expr, NO_VARIABLES);
    known.set(expr, normal);
    return normal;
  }

  return normalize;
}

class Normalizer implements PartialEvaluator {
  readonly #columnNamed: (name: string) => Expr | undefined;
  readonly #readColumn: (normal: Expr, name: string) => Expr;
  /** The free names of the whole expression, and the variables of the remaining loops around the current part. */
  readonly #taken: Set<string>;
  #workLeft = MAX_WORK;

  constructor(
    columnNamed: (name: string) => Expr | undefined,
    readColumn: (normal: Expr, name: string) => Expr,
    whole: Expr,
  ) {
    this.#columnNamed = columnNamed;
    this.#readColumn = readColumn;
    this.#taken = namesIn(whole);
  }

  mayContinue(): boolean {
    return this.#workLeft-- > 0;
  }

  reduce(expr: Expr, variables: Variables): Expr {
    if (variables.size > 0) this.#workLeft--;
    if (expr.op === 'name') {
      const variable = variables.get(expr.name);
      const column = variable ? undefined : this.#columnNamed(expr.name);
      return variable ?? (column ? this.#readColumn(column, expr.name) : expr);
    }
    if (expr.op === 'comprehension') return ifSmall(this.#unroll(expr, variables)) ?? this.#keepLoop(expr, variables);
    const inner = mapParts(expr, (part) => this.reduce(part, variables));
    // Measured now, because a chain of assignments can become too deep for a recursion.
    sizeOf(inner);
    return ifSmall(this.#simplify(inner)) ?? inner;
  }

  constantOf(expr: Expr): Value | undefined {
    if (expr.op === 'literal') return expr.value;
    if (!ifSmall(expr) || readsOtherRuns(expr) || findCall(expr, isDeclaredCall)) return undefined;
    const values = new Map<string, Value>();
    for (const name of namesIn(expr)) {
      const column = this.#columnNamed(name);
      const value = column && this.constantOf(column);
      if (value === undefined) return undefined;
      values.set(name, value);
    }
    try {
      const lookup = (name: string): Value => values.get(name) as Value;
      return evaluate(expr, { ...EMPTY_SCOPE, lookup, budget: { left: MAX_NODES } });
    } catch (error) {
      if (error instanceof EvaluationError) return undefined;
      throw error;
    }
  }

  iterations(bindings: Comprehension['bindings'], variables: Variables): readonly Variables[] | undefined {
    let rows: readonly Variables[] = [NO_VARIABLES];
    for (const { name, values } of bindings) {
      const longer: Variables[] = [];
      for (const row of rows) {
        const items = this.mayContinue() && this.#itemsOf(this.reduce(values, new Map([...variables, ...row])));
        if (!items || longer.length + items.length > MAX_UNROLLED_ITEMS) return undefined;
        longer.push(...items.map((item) => new Map(row).set(name, item)));
      }
      rows = longer;
    }
    return rows;
  }

  #itemsOf(list: Expr): readonly Expr[] | undefined {
    if (list.op === 'list') return list.items;
    const value = this.constantOf(list);
    return Array.isArray(value) ? value.map(exprOfValue) : undefined;
  }

  /** The parts of `expr` are in normal form. */
  #simplify(expr: Expr): Expr | undefined {
    if (expr.op === 'if') {
      const holds = this.constantOf(expr.condition);
      return holds === undefined ? undefined : holds ? expr.whenTrue : expr.whenFalse;
    }
    if (expr.op === 'index') {
      return expr.indices.reduce<Expr | undefined>(
        (list, index) => (list?.op === 'list' ? list.items[Number(this.constantOf(index))] : undefined),
        expr.target,
      );
    }
    if (expr.op === 'apply' && !expr.better && this.mayContinue())
      return this.reduce(expr.body, variablesOf(expr.params, expr.args));
    if (expr.op !== 'call') return undefined;
    const { fn, args, definition } = expr;
    return definition ? returnedExpr(definition, variablesOf(definition.params, args), this) : ofLists(fn, args);
  }

  #unroll(expr: Comprehension, variables: Variables): Expr | undefined {
    const rows = this.iterations(expr.bindings, variables);
    if (!rows) return undefined;
    // A variable keeps its value inside of a selection or a fold, but an axis or a metric does not.
    const needsConstants = partsOf(expr).slice(1).some(readsOtherRuns);
    const items: Expr[] = [];
    for (const row of rows) {
      if (!this.mayContinue()) return undefined;
      if (needsConstants && [...row.values()].some((value) => this.constantOf(value) === undefined)) return undefined;
      const inner = new Map([...variables, ...row]);
      const isIncluded = expr.filter ? this.constantOf(this.reduce(expr.filter, inner)) : true;
      if (isIncluded === undefined) return undefined;
      if (isIncluded) items.push(this.reduce(expr.item, inner));
    }
    return { op: 'list', items };
  }

  #keepLoop(expr: Comprehension, variables: Variables): Expr {
    const names = expr.bindings.map(() => {
      let name = primed('item');
      while (this.#taken.has(name)) name = primed(name);
      this.#taken.add(name);
      return name;
    });
    const renamed = names.map((name): Expr => ({ op: 'name', name }));
    const inner = mapParts(expr, (part, bound) =>
      this.reduce(part, new Map([...variables, ...variablesOf(bound, renamed)])),
    ) as Comprehension;
    for (const name of names) this.#taken.delete(name);
    return { ...inner, bindings: inner.bindings.map(({ values }, i) => ({ name: names[i], values })) };
  }
}

const variablesOf = (names: readonly string[], values: readonly Expr[]): Variables =>
  new Map(names.map((name, i) => [name, values[i]]));

/** `sum([a, b])` is `a + b`, and `[a] + [b]` is `[a, b]`. */
function ofLists(fn: string, args: readonly Expr[]): Expr | undefined {
  if (!args.every((arg) => arg.op === 'list')) return undefined;
  const items = args.flatMap((arg) => arg.items);
  if (fn === listCallName('+')) return { op: 'list', items };
  if (fn === 'length') return exprOfValue(items.length);
  if (items.length === 0 || items.length > MAX_UNROLLED_ITEMS) return undefined;
  if (fn === 'sum') return items.reduce((left, right) => ({ op: 'binary', operator: '+', left, right }));
  return items.length === 1 && OF_ONE_ITEM.includes(fn) ? items[0] : undefined;
}

/** These return the only item of a list. */
const OF_ONE_ITEM: readonly string[] = ['min', 'max', 'mean', 'median'].map(listCallName);

const ifSmall = (expr: Expr | undefined): Expr | undefined => (expr && sizeOf(expr) <= MAX_NODES ? expr : undefined);

const sizes = new WeakMap<Expr, number>();

/** Shared parts count at each use. */
function sizeOf(expr: Expr): number {
  if (expr.op === 'literal' || expr.op === 'name') return 1;
  const size = sizes.get(expr) ?? partsOf(expr).reduce((sum, part) => sum + sizeOf(part), 1);
  sizes.set(expr, size);
  return size;
}
