/** Converts an expression of a body to instructions for its calls and lists, and an expression for the rest. */

import type { BodyStatement } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { iteratesCopy } from '../../base/compiler/assigned-names.ts';
import { mapParts } from '../../base/expr/walk.ts';
import { type Builder, type Lowered, type Names, read } from './builder.ts';
import { canInline, inlineFunction } from './inline-function.ts';
import type { Form, Variable } from './program.ts';
import { COMPONENT, ITEM } from './words/vectors.ts';
import { OMITTED, type Word } from './words/word.ts';
import { wordOfCall } from './words/words.ts';

type Of<Op extends Expr['op']> = Extract<Expr, { op: Op }>;

/** The key in `Names` of a word without arguments whose value is read once, at the start of a step. */
export const readOnce = (word: string): string => `${word}()`;

export function lowerExpr(expr: Expr, names: Names, builder: Builder): Lowered {
  const inner = (part: Expr): Lowered => lowerExpr(part, names, builder);
  switch (expr.op) {
    case 'name': {
      const variable = names.get(expr.name);
      return variable ? read(variable) : plain(expr);
    }
    case 'apply': {
      const args = expr.args.map((arg) => builder.stored(inner(arg)));
      const params = new Map(expr.params.map((name, i) => [name, args[i]]));
      const { at, inFunction: caller } = builder;
      const mark = { at, is: 'function', fn: expr.body, caller } as const;
      if (builder.isMarked) builder.add({ do: 'mark', mark, names: params });
      builder.inFunction = mark;
      const value = lowerExpr(expr.body, params, builder);
      builder.inFunction = caller;
      return value;
    }
    case 'call': {
      const known = names.get(readOnce(expr.fn));
      if (known) return read(known);
      const args = expr.args.map(inner);
      if (expr.definition && canInline(expr.definition)) return inlineFunction(expr, expr.definition, args, builder);
      const word = wordOfCall(
        expr.fn,
        args.map(({ form }) => form),
      );
      if (word) return lowerCall(word, args, expr, builder);
      const call = joined({ ...expr, args: args.map(exprOf) }, args);
      // A copy, because `list = reversed(list)` would overwrite vectors that it still reads.
      return call.form === 'vectors' ? read(builder.stored(call)) : call;
    }
    case 'if':
      return lowerChoice(inner(expr.condition), [() => inner(expr.whenTrue), () => inner(expr.whenFalse)], builder);
    case 'list':
      return lowerList(expr.items.map(inner), builder);
    case 'comprehension':
      return lowerComprehension(expr, names, builder);
    case 'index': {
      const [target, indices] = [inner(expr.target), expr.indices.map(inner)];
      if (target.form !== 'plain') {
        return lowerCall(target.form === 'vector' ? COMPONENT : ITEM, [target, ...indices], expr, builder);
      }
      return joined({ ...expr, target: target.expr, indices: indices.map(exprOf) }, [target, ...indices]);
    }
    case 'span': {
      const bound = (part: Expr): Expr => single(inner(part), 'a range', builder);
      return plain({ ...expr, from: bound(expr.from), to: bound(expr.to), by: expr.by && bound(expr.by) });
    }
    case 'kind': {
      const args = Object.entries(expr.args).map(([name, arg]) => [name, single(inner(arg), `\`${name}\``, builder)]);
      return plain({ ...expr, args: Object.fromEntries(args) });
    }
    default: {
      if (expr.op === 'binary' && (expr.operator === 'and' || expr.operator === 'or')) {
        const known = (): Lowered => plain({ op: 'literal', value: expr.operator === 'or' });
        const right = (): Lowered => inner(expr.right);
        return lowerChoice(inner(expr.left), expr.operator === 'and' ? [right, known] : [known, right], builder);
      }
      const parts: Lowered[] = [];
      const replaced = mapParts(expr, (part) => parts[parts.push(inner(part)) - 1].expr);
      if (parts.some(({ form }) => form === 'vectors'))
        builder.error('type/mismatch', 'lists of vectors cannot be compared');
      return joined(replaced, parts);
    }
  }
}

const exprOf = ({ expr }: Lowered): Expr => expr;
const plain = (expr: Expr): Lowered => ({ expr, form: 'plain', isGathered: false });

const widest = (parts: readonly Lowered[]): Form =>
  (['vectors', 'vector'] as const).find((form) => parts.some((part) => part.form === form)) ?? 'plain';

const joined = (expr: Expr, parts: readonly Lowered[]): Lowered => ({
  expr,
  form: widest(parts),
  isGathered: parts.some(({ isGathered }) => isGathered),
});

/** The expression of a value in a place that cannot take one for each worker. */
export function single({ expr, isGathered }: Lowered, what: string, builder: Builder): Expr {
  if (isGathered) {
    const hint = 'combine them first, as in `mean(all, over: workers)`, or take one with `ofWorker(all, 0)`';
    builder.error('method/gathered', `${what} takes one value, found the gathered values of all workers`, hint);
  }
  return expr;
}

export function lowerCall(word: Word, args: readonly Lowered[], source: Expr, builder: Builder): Lowered {
  const isWhole = (i: number): boolean => word.params[i]?.isGathered === true;
  args.forEach((arg, i) => {
    if (isWhole(i) && !arg.isGathered && arg.form !== 'vectors') {
      const message = `\`${word.shown ?? word.name}\` takes the values of all workers, found the value of a single worker`;
      const hint =
        'a worker only has the values of other workers after `gather(v)`; `average(v)` is their mean, and sends less';
      builder.error('method/gathered', message, hint, source);
    }
    if (word.sends || word.computes) single(arg, `\`${word.name}\``, builder);
  });
  // A list of vectors stands for gathered vectors.
  const takesList = isWhole(0) && args[0].form === 'vectors';
  const isGathered =
    (word.givesGathered === true && !takesList) || args.some((arg, i) => arg.isGathered && !isWhole(i));
  const same = takesList && !word.givesGathered ? 'vector' : args[0]?.form;
  const form = word.gives === 'same' ? same : word.gives === 'vector' ? 'vector' : 'plain';
  const defaults = word.params
    .slice(args.length)
    .map((param) => plain({ op: 'literal', value: param.optional ? OMITTED : (param.default ?? 0) }));
  const stored = [...args, ...defaults].map(builder.stored);
  const target = builder.variable('', form, isGathered);
  builder.add({ do: 'call', target, word, args: stored, source });
  return read(target);
}

/** A condition by component or by worker selects from both branches. Otherwise only one of them is computed. */
function lowerChoice(condition: Lowered, branches: readonly (() => Lowered)[], builder: Builder): Lowered {
  const choice = ([whenTrue, whenFalse]: readonly Lowered[]): Lowered =>
    joined({ op: 'if', condition: condition.expr, whenTrue: whenTrue.expr, whenFalse: whenFalse.expr }, [
      condition,
      whenTrue,
      whenFalse,
    ]);
  if (condition.form !== 'plain' || condition.isGathered) return choice(branches.map((branch) => branch()));
  const lowered = branches.map((branch) => builder.block(branch));
  const whole = choice(lowered.map(([, value]) => value));
  if (whole.form === 'plain' && lowered.every(([block]) => block.every((one) => one.do === 'mark'))) return whole;
  const target = builder.variable('', whole.form, whole.isGathered);
  const [whenTrue, whenFalse] = lowered.map(([block, { expr }]) => [
    ...block,
    { do: 'set', at: builder.at, target, value: expr, declares: true } as const,
  ]);
  builder.add({ do: 'if', condition: condition.expr, whenTrue, whenFalse });
  return read(target);
}

function listOf(items: readonly Lowered[], builder: Builder): Variable {
  for (const item of items) single(item, 'an item of a list', builder);
  const hasVectors = widest(items) !== 'plain';
  if (hasVectors && items.some(({ form }) => form !== 'vector')) {
    const hint =
      'keep vectors and numbers in separate lists, and read both with the same index, as in `a[k]` and `b[k]`';
    builder.error('type/list', 'a list of vectors can only contain vectors, found numbers or lists in it', hint);
  }
  const target = builder.variable('', hasVectors ? 'vectors' : 'plain');
  builder.add({ do: 'append', target });
  return target;
}

function lowerList(items: readonly Lowered[], builder: Builder): Lowered {
  if (widest(items) === 'plain') return joined({ op: 'list', items: items.map(exprOf) }, items);
  const target = listOf(items, builder);
  for (const item of items) builder.add({ do: 'append', target, value: builder.stored(item) });
  return read(target);
}

function lowerComprehension({ item, bindings, filter }: Of<'comprehension'>, names: Names, builder: Builder): Lowered {
  let target: Variable | undefined;
  let begin: ReturnType<Builder['block']>[0] = [];
  const [loops] = builder.block(() =>
    lowerLoops(bindings, names, builder, (inside) => {
      const condition = filter && single(lowerExpr(filter, inside, builder), '`if`', builder);
      const append = (): void => {
        const value = lowerExpr(item, inside, builder);
        [begin, target] = builder.block(() => listOf([value], builder));
        builder.add({ do: 'append', target, value: builder.stored(value) });
      };
      if (condition) builder.add({ do: 'if', condition, whenTrue: builder.block(append)[0], whenFalse: [] });
      else append();
    }),
  );
  for (const instruction of [...begin, ...loops]) builder.add(instruction);
  return read(target as Variable);
}

/** Nested loops, one for each binding; `body` adds the instructions of the innermost, whose source is `statements`. */
export function lowerLoops(
  [binding, ...rest]: Of<'comprehension'>['bindings'],
  names: Names,
  builder: Builder,
  body: (inside: Names) => void,
  statements: readonly BodyStatement[] = [],
): void {
  if (!binding) {
    body(names);
    return;
  }
  if (binding.unpacked && binding.values.op === 'call') {
    const inner = (inside: Names): void => lowerLoops(rest, inside, builder, body, statements);
    lowerZipLoop(binding.values, binding.unpacked, names, builder, inner);
    return;
  }
  const shared = lowerExpr(binding.values, names, builder);
  const values = iteratesCopy(binding.values, statements) ? read(builder.copied(shared)) : shared;
  const target = builder.variable(binding.name, values.form === 'vectors' ? 'vector' : 'plain');
  const [inner] = builder.block(() =>
    lowerLoops(rest, new Map(names).set(binding.name, target), builder, body, statements),
  );
  builder.add({ do: 'for', target, values: single(values, '`for`', builder), body: inner });
}

/** A loop over `zip` or `enumerate` with vectors runs over the indices of copies of the lists. */
function lowerZipLoop(
  call: Of<'call'>,
  unpacked: readonly string[],
  names: Names,
  builder: Builder,
  body: (inside: Names) => void,
): void {
  const lists = call.args.map((arg) => builder.copied(lowerExpr(arg, names, builder)));
  const index = builder.variable('', 'plain');
  const temporaries = new Map([...lists, index].map((variable) => [variable.name, variable]));
  // The same call on the indices checks the lengths.
  const indices = indicesOf({ ...call, args: lists.map((list) => indicesOf(read(list).expr)) });
  const values = lowerExpr(indices, temporaries, builder).expr;
  const items = lists.map((list): Expr => ({ op: 'index', target: read(list).expr, indices: [read(index).expr] }));
  const parts = unpacked.length > items.length ? [read(index).expr, ...items] : items;
  const [inner] = builder.block(() => {
    const inside = new Map(names);
    for (const [i, name] of unpacked.entries()) {
      const { expr, form } = lowerExpr(parts[i], temporaries, builder);
      const target = builder.variable(name, form);
      builder.add({ do: 'set', target, value: expr, declares: true });
      inside.set(name, target);
    }
    body(inside);
  });
  builder.add({ do: 'for', target: index, values, body: inner });
}

const indicesOf = (list: Expr): Expr => ({
  op: 'span',
  from: { op: 'literal', value: 0 },
  to: { op: 'call', fn: 'length', args: [list] },
  by: null,
  inclusive: false,
});
