/** Generates random expressions of each type, together with their values. */
import { pick } from '../seeded.ts';
import { declare, freeName, type Scope } from './scope.ts';
import {
  bind,
  type Environment,
  floorMod,
  read,
  type Term,
  type Type,
  term,
  total,
  type Values,
  VECTOR_LENGTH,
} from './terms.ts';

/** `depth` limits the operands. */
type Form<T> = (scope: Scope, depth: number) => Term<T>;

type ValuesOf<Types extends readonly Type[]> = { [I in keyof Types]: Values[Types[I]] };

/** An operation on operands of the given types. `$0` in the template stands for the first one. */
function operation<const Operands extends readonly Type[], T>(
  template: string,
  types: Operands,
  apply: (...operands: ValuesOf<Operands>) => T,
): Form<T> {
  return (scope, depth) => {
    const operands = types.map((type) => expression(type, scope, depth));
    const text = template.replace(/\$(\d)/g, (_, index) => operands[index].text);
    return term(text, (env) => apply(...(operands.map((operand) => operand.value(env)) as ValuesOf<Operands>)));
  };
}

const itemAt = <T>(items: readonly T[], index: number): T => items[floorMod(index, items.length)];

const LITERALS: { readonly [T in Type]: Form<Values[T]> } = {
  number({ random }) {
    const value = random.integer(7);
    return term(String(value), () => value);
  },
  time({ random }) {
    const [text, seconds] = pick(random, [
      ['3 s', 3],
      ['2000 ms', 2],
      ['0.25 min', 15],
      ['(4 KiB / (1024 B/s))', 4],
    ]);
    return term(text, () => seconds);
  },
  list: operation('[$0, $1, $2]', ['number', 'number', 'number'], (...items) => items),
  pairs: operation(
    '[($0, $1), ($2, $3)]',
    ['number', 'time', 'number', 'time'],
    (a, s, b, t) =>
      [
        [a, s],
        [b, t],
      ] as const,
  ),
  vector: operation('vector([$0, $1, $2])', ['number', 'number', 'number'], (...items) => items),
};

export const listComprehension = comprehension(operation('$0 + $1', ['number', 'number'], (a, b) => a + b));

const FORMS: { readonly [T in Type]: readonly Form<Values[T]>[] } = {
  number: [
    operation('($0 + $1)', ['number', 'number'], (a, b) => a + b),
    operation('($0 - $1 - $2)', ['number', 'number', 'number'], (a, b, c) => a - b - c),
    operation('($0 * $1 mod 23)', ['number', 'number'], (a, b) => floorMod(a * b, 23)),
    operation('($0 mod -5)', ['number'], (a) => floorMod(a, -5)),
    operation('(-$0 div 2)', ['number'], (a) => Math.floor(-a / 2)),
    operation('max($0, abs($1))', ['number', 'number'], (a, b) => Math.max(a, Math.abs(b))),
    operation('($0 / (1 s))', ['time'], (t) => t),
    operation('($0 * 2 kB/s / (1000 B))', ['time'], (t) => 2 * t),
    operation('sum($0)', ['list'], total),
    operation('min($0)', ['list'], (items) => Math.min(...items)),
    operation('$0[$1 mod length($0)]', ['list', 'number'], itemAt<number>),
    operation('$0[$1 mod length($0)][0]', ['pairs', 'number'], (pairs, index) => itemAt(pairs, index)[0]),
  ],
  time: [
    operation('abs($0 - $1)', ['time', 'time'], (s, t) => Math.abs(s - t)),
    operation('($0 mod 3 * 1 min)', ['number'], (a) => floorMod(a, 3) * 60),
    operation('min($0, $1)', ['time', 'time'], (s, t) => Math.min(s, t)),
    operation('$0[0][1]', ['pairs'], (pairs) => pairs[0][1]),
  ],
  list: [
    operation('reversed($0)', ['list'], (items) => items.toReversed()),
    operation('([$0] + sort($1))', ['number', 'list'], (a, items) => [a, ...items.toSorted((x, y) => x - y)]),
    comprehension(operation('$0', ['number'], (a) => a)),
    operation('(2 ..< 4 + $0 mod 2)', ['number'], (a) => [2, 3, 4].slice(0, 2 + floorMod(a, 2))),
    operation('reversed($0 mod 2 .. 5 by 2)', ['number'], (a) => (floorMod(a, 2) ? [5, 3, 1] : [4, 2, 0])),
    listComprehension,
    filteredComprehension,
  ],
  pairs: [
    operation('reversed($0)', ['pairs'], (pairs) => pairs.toReversed()),
    operation(
      'enumerate([$0, $1,],)',
      ['time', 'time'],
      (s, t) =>
        [
          [0, s],
          [1, t],
        ] as const,
    ),
    operation(
      'zip([$0, $1], [$2, 3 s])',
      ['number', 'number', 'time'],
      (a, b, t) =>
        [
          [a, t],
          [b, 3],
        ] as const,
    ),
    comprehension(operation('($0, $1)', ['number', 'time'], (a, t) => [a, t] as const)),
  ],
  vector: [
    operation('($0 - $1)', ['vector', 'vector'], (u, v) => u.map((a, i) => a - v[i])),
    operation('(($0 * $1 + $2) mod 11)', ['number', 'vector', 'vector'], (a, u, v) =>
      u.map((b, i) => floorMod(a * b + v[i], 11)),
    ),
    operation('(if $0 > $1 then $2 else $0)', ['vector', 'number', 'vector'], (u, a, v) =>
      u.map((b, i) => (b > a ? v[i] : b)),
    ),
    operation('(1 < $0 <= $1)', ['vector', 'vector'], (u, v) => u.map((a, i) => Number(a > 1 && a <= v[i]))),
    operation('[$0, $1][$2 mod 2]', ['vector', 'vector', 'number'], (u, v, index) => itemAt([u, v], index)),
  ],
};

const NUMBERS_FROM_VECTORS: readonly Form<number>[] = [
  operation('(dot($0, $1) mod 29)', ['vector', 'vector'], (u, v) => floorMod(total(u.map((a, i) => a * v[i])), 29)),
  operation('max($0)', ['vector'], (v) => Math.max(...v)),
  operation(`$0[$1 mod ${VECTOR_LENGTH}]`, ['vector', 'number'], itemAt<number>),
];

const CONDITIONS: readonly Form<boolean>[] = [
  operation('$0 > $1', ['number', 'number'], (a, b) => a > b),
  operation('$0 <= $1', ['time', 'time'], (s, t) => s <= t),
  operation(
    '$0 mod 2 == 0 or not $1 < 4 and $2 != 1',
    ['number', 'number', 'number'],
    (a, b, c) => floorMod(a, 2) === 0 || (b >= 4 && c !== 1),
  ),
  operation('$0 <= $1 < $2 + 4', ['number', 'number', 'number'], (a, b, c) => a <= b && b < c + 4),
  operation('9 s > $0 >= $1', ['time', 'time'], (s, t) => s < 9 && s >= t),
  operation('contains($0, $1)', ['list', 'number'], (items, a) => items.includes(a)),
];

export const condition: Form<boolean> = (scope, depth) => pick(scope.random, CONDITIONS)(scope, depth);

export function expression<T extends Type>(type: T, scope: Scope, depth: number): Term<Values[T]> {
  const { random } = scope;
  if (depth <= 0 || random.uniform() < 0.15) {
    const variables = scope.variables.filter((variable) => variable.type === type).slice(-3);
    return variables.length > 0 && random.uniform() < 0.85
      ? read(pick(random, variables).name)
      : LITERALS[type](scope, 0);
  }
  const callable = scope.functions.filter(
    ({ result, params }) => result === type && (scope.isMethod || !params.includes('vector')),
  );
  if (callable.length > 0 && random.uniform() < 0.3) {
    const { name, params, call } = pick(random, callable);
    const template = `${name}(${params.map((_, i) => `$${i}`).join(', ')})`;
    return operation(template, params, (...args) => call(args) as Values[T])(scope, depth - 1);
  }
  if (random.uniform() < 0.1) return conditional(type, scope, depth - 1);
  const forms = type === 'number' && scope.isMethod ? [...FORMS.number, ...NUMBERS_FROM_VECTORS] : FORMS[type];
  return pick(random, forms as readonly Form<Values[T]>[])(scope, depth - 1);
}

function conditional<T extends Type>(type: T, scope: Scope, depth: number): Term<Values[T]> {
  const test = condition(scope, 0);
  const whenTrue = expression(type, scope, depth);
  const whenFalse = expression(type, scope, depth);
  const text = `(if ${test.text} then ${whenTrue.text} else ${whenFalse.text})`;
  return term(text, (env) => (test.value(env) ? whenTrue : whenFalse).value(env));
}

/** The text after `for`. Its value has one environment for each iteration. */
interface LoopHeader extends Term<readonly Environment[]> {
  readonly inside: Scope;
}

export const ITERATED: readonly Form<readonly number[]>[] = [
  operation('0 ..< 3', [], () => [0, 1, 2]),
  operation('4 .. 1 by -2', [], () => [4, 2]),
  operation('1 .. 1 + $0 mod 3', ['number'], (a) => [1, 2, 3].slice(0, 1 + floorMod(a, 3))),
  operation('$0', ['list'], (items) => items),
];

const ZIPPED_VECTORS: readonly Form<readonly (readonly unknown[])[]>[] = [
  operation('enumerate([$0, $1])', ['vector', 'vector'], (u, v) => [
    [0, u],
    [1, v],
  ]),
  operation('zip([$0, 2], [$1, $2])', ['number', 'vector', 'vector'], (a, u, v) => [
    [a, u],
    [2, v],
  ]),
];

export function loopHeader(scope: Scope, depth: number): LoopHeader {
  const name = freeName(scope);
  const inside = declare(scope, name, 'number');
  if (scope.random.uniform() < 0.75) {
    const items = pick(scope.random, ITERATED)(scope, depth);
    const isZipped = scope.random.uniform() < 0.15;
    return {
      inside,
      text: isZipped
        ? `(_, ${name}, _) in zip(reversed(${items.text}), ${items.text}, sort(${items.text}))`
        : `${name} in ${items.text}`,
      value: (env) => items.value(env).map((item) => bind(env, name, item)),
    };
  }
  const second = freeName(inside);
  const hasVectors = scope.isMethod && scope.random.uniform() < 0.5;
  const pairs = hasVectors ? pick(scope.random, ZIPPED_VECTORS)(scope, 0) : expression('pairs', scope, depth);
  return {
    inside: declare(inside, second, hasVectors ? 'vector' : 'time'),
    text: `(${name}, ${second}) in ${pairs.text}`,
    value: (env) => pairs.value(env).map(([a, t]) => bind(bind(env, name, a), second, t)),
  };
}

function comprehension<T>(itemForm: Form<T>): Form<readonly T[]> {
  return (scope, depth) => {
    const loop = loopHeader(scope, depth);
    const item = itemForm(loop.inside, depth);
    return term(`[${item.text} for ${loop.text}]`, (env) => loop.value(env).map((inner) => item.value(inner)));
  };
}

/** Only the sum and the last item are kept, so that lists stay short. */
function filteredComprehension(scope: Scope, depth: number): Term<readonly number[]> {
  const outer = loopHeader(scope, 0);
  const inner = loopHeader(outer.inside, 0);
  const filter = condition(inner.inside, 0);
  const item = expression('number', inner.inside, depth);
  const text = `[1] + [${item.text} for ${outer.text}, ${inner.text} if ${filter.text}]`;
  return term(`[sum(${text}) mod 37, reversed(${text})[0]]`, (env) => {
    const iterations = outer.value(env).flatMap((one) => inner.value(one));
    const items = [1, ...iterations.filter((one) => filter.value(one)).map((one) => item.value(one))];
    return [floorMod(total(items), 37), items[items.length - 1]];
  });
}

/** A number and a time, which `let (a, b)` unpacks. */
export const pair: Form<Values['pairs'][number]> = (scope, depth) =>
  pick(scope.random, [
    operation('($0, $1)', ['number', 'time'], (a, t) => [a, t] as const),
    operation('$0[0]', ['pairs'], (pairs) => pairs[0]),
  ])(scope, depth);

export const vectorPair: Form<readonly Values['vector'][]> = operation(
  '[$0, $1]',
  ['vector', 'vector'],
  (...both) => both,
);
