/**
 * Writes out the columns, function calls and short loops of an expression. Analyses that depend on the form of an
 * expression, such as its direction, read this normal form, so that they agree for all ways to write it.
 */

import type { FunctionDefinition } from '../../api/body.ts';
import type { Expr, Value } from '../../api/expr.ts';
import { isDeclaredCall, isRecursiveCall, listCallName } from './call-names.ts';
import { EMPTY_SCOPE, EvaluationError, evaluate } from './evaluate.ts';
import { exprOfValue } from './expr-of-value.ts';
import { givesTuples, LIST_CALLS } from './list-functions.ts';
import {
  conditional,
  MAX_UNROLLED_ITEMS,
  type PartialEvaluator,
  returnedExpr,
  type Variables,
} from './returned-expr.ts';
import { primed } from './substitute.ts';
import {
  type CallExpr,
  type Comprehension,
  findCall,
  mapParts,
  type NamedExpr,
  namesIn,
  partsOf,
  readsOtherRuns,
  subexpressions,
} from './walk.ts';

/** Of a function that calls itself. */
const MAX_DEPTH = 20;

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

/** What a call returns if it does not fail. `undefined` if that cannot be written out. */
export function resultOfCall(call: CallExpr): Expr | undefined {
  const normalizer = new Normalizer(
    () => undefined,
    (normal) => normal,
    call,
  );
  normalizer.assumesRequirements = true;
  const result = normalizer.reduce(call, NO_VARIABLES);
  return result.op === 'call' && isDeclaredCall(result) ? undefined : result;
}

class Normalizer implements PartialEvaluator {
  assumesRequirements = false;
  readonly #columnNamed: (name: string) => Expr | undefined;
  readonly #readColumn: (normal: Expr, name: string) => Expr;
  /** The free names of the whole expression, and the variables of the remaining loops around the current part. */
  readonly #taken: Set<string>;
  #workLeft = MAX_WORK;
  /** The `fn` whose statements are being written out. */
  #running: { readonly definition: FunctionDefinition; depth: number; hasFailed: boolean } | undefined;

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
    const inner =
      expr.op === 'if' ? this.#choose(expr, variables) : mapParts(expr, (part) => this.reduce(part, variables));
    // Measured now, because a chain of assignments can become too deep for a recursion.
    sizeOf(inner);
    const simpler = expr.op !== 'if' && ifSmall(inner) && ifSmall(this.#simplify(inner));
    if (simpler && keepsCalls(inner, simpler)) return simpler;
    // A call of itself has no meaning outside of its function.
    if (this.#running && isRecursiveCall(inner)) this.#running.hasFailed = true;
    return inner;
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

  #choose({ condition, whenTrue, whenFalse }: Extract<Expr, { op: 'if' }>, variables: Variables): Expr {
    const reduce = (part: Expr): Expr => this.reduce(part, variables);
    const reduced = reduce(condition);
    const holds = this.constantOf(reduced);
    return holds === undefined
      ? conditional(reduced, reduce(whenTrue), reduce(whenFalse))
      : reduce(holds ? whenTrue : whenFalse);
  }

  /** A recursion is written out completely, or not at all. */
  #inline({ definition, args }: CallExpr): Expr | undefined {
    const outer = this.#running;
    const running = definition ? { definition, depth: 0, hasFailed: false } : outer;
    if (!running) return undefined;
    this.#running = running;
    const isPossible = ++running.depth <= MAX_DEPTH && !running.hasFailed;
    const variables = variablesOf(running.definition.params, args);
    const result = isPossible ? ifSmall(returnedExpr(running.definition, variables, this)) : undefined;
    running.depth--;
    running.hasFailed ||= !result;
    this.#running = outer;
    return running.hasFailed ? undefined : result;
  }

  /** The parts of `expr` are in normal form. */
  #simplify(expr: Expr): Expr | undefined {
    if (expr.op === 'index') {
      return expr.indices.reduce<Expr | undefined>(
        (list, index) => (list?.op === 'list' ? list.items[Number(this.constantOf(index))] : undefined),
        expr.target,
      );
    }
    if (expr.op === 'apply' && !expr.better && this.mayContinue())
      return this.reduce(expr.body, variablesOf(expr.params, expr.args));
    if (expr.op !== 'call') return undefined;
    if (expr.fn === listCallName('unpack')) {
      const [list, count] = expr.args;
      return list.op === 'list' && list.items.length === this.constantOf(count) ? list : undefined;
    }
    if (givesTuples(LIST_CALLS.get(expr.fn))) return this.#tuples(expr);
    if (!isDeclaredCall(expr)) return ofLists(expr.fn, expr.args);
    const returned = ifSmall(this.#inline(expr));
    // A function may create longer lists than an expression.
    return returned && !this.assumesRequirements && addsRange(expr, returned) ? undefined : returned;
  }

  /** `zip([a, b], [c, d])` is `[(a, c), (b, d)]`. Unequal lengths are left to fail in the evaluation. */
  #tuples({ fn, args }: CallExpr): Expr | undefined {
    const lists = args.map((arg) => this.#itemsOf(arg));
    if (!lists.every((list) => list !== undefined)) return undefined;
    const [first] = lists;
    if (first.length > MAX_UNROLLED_ITEMS || lists.some((list) => list.length !== first.length)) return undefined;
    const columns = fn === listCallName('enumerate') ? [first.map((_, i) => exprOfValue(i)), first] : lists;
    return { op: 'list', items: first.map((_, i) => ({ op: 'list', items: columns.map((column) => column[i]) })) };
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

/** An argument that is never read must still fail its `require`. */
function keepsCalls(expr: Expr, simpler: Expr): boolean {
  const calls = partsOf(expr)
    .flatMap(subexpressions)
    .filter((part) => part.op === 'call' && isDeclaredCall(part));
  return calls.every((call) => findCall(simpler, (other) => other === call));
}

function addsRange(call: CallExpr, returned: Expr): boolean {
  const given = new Set(subexpressions(call));
  return subexpressions(returned).some((part) => part.op === 'span' && !given.has(part));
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
  if (fn === 'sum') return sumOf(items);
  const [a, b] = args.map((arg) => arg.items);
  if (fn === listCallName('dot') && a.length === b.length)
    return sumOf(a.map((left, i) => ({ op: 'binary', operator: '*', left, right: b[i] })));
  return items.length === 1 && OF_ONE_ITEM.includes(fn) ? items[0] : undefined;
}

const sumOf = (items: readonly Expr[]): Expr =>
  items.reduce((left, right) => ({ op: 'binary', operator: '+', left, right }));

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
