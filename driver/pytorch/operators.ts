/**
 * The translation of each operator and elementary function. Python's own are used where they cannot raise an
 * exception, and otherwise the functions of `scalars.py`.
 */

import type { BinaryOperator } from '../../runtime/api/expr.ts';
import { listCallName } from '../../runtime/base/expr/call-names.ts';
import {
  asCondition,
  asInt,
  BINDS,
  type Code,
  called,
  copied,
  integer,
  isExactInt,
  isTensor,
  joined,
  number,
  operand,
} from './code.ts';

type Binary = (left: Code, right: Code) => Code;
type OfCodes = (args: readonly Code[]) => Code;

const call = (name: string, args: readonly Code[]): Code =>
  joined(
    called(
      name,
      args.map(({ text }) => text),
    ),
    BINDS.atom,
    args,
  );

const infix = (left: Code, sign: string, right: Code, binds: number): Code =>
  joined(`${operand(left, binds)} ${sign} ${operand(right, binds + 1)}`, binds, [left, right]);

const areInts = (args: readonly Code[]): boolean => args.every(({ isInt }) => isInt);

/** Comparing tensors gives ones and zeros. */
const mask = (test: string, parts: readonly Code[]): Code => ({
  ...joined(`worker.tensor(${test})`, BINDS.atom, parts),
  test,
});

const truthValue = (condition: Code, parts: readonly Code[]): Code =>
  parts.some(({ mayBeTensor }) => mayBeTensor)
    ? { ...number(`worker.indicator(${condition.text})`), condition }
    : { ...condition, isBool: true };

/** PyTorch does not subtract a `bool`. */
const asNumber = (code: Code): Code => (code.isBool ? integer(`int(${code.text})`) : code);

const comparison =
  (sign: string): Binary =>
  (left, right) => {
    const both = [left, right];
    const text = `${operand(left, BINDS.xor)} ${sign} ${operand(right, BINDS.xor)}`;
    return both.some(isTensor) ? mask(text, both) : truthValue(number(text, BINDS.compare), both);
  };

const logical =
  (name: 'and' | 'or'): Binary =>
  (left, right) => {
    const both = [left, right];
    if (!both.some(isTensor)) return truthValue(infix(asCondition(left), name, asCondition(right), BINDS[name]), both);
    const tests = both.map((code) => code.test ?? (isTensor(code) ? code.text : `worker.tensor(${code.text})`));
    return mask(called(`torch.logical_${name}`, tests), both);
  };

const quotient: Binary = (left, right) =>
  isTensor(left) || isTensor(right) || right.isPositive
    ? { ...infix(left, '/', right, BINDS.product), compressed: isTensor(right) ? undefined : left.compressed }
    : call('divide', [left, right]);

/** A function whose values are whole numbers, infinity or NaN. */
const rounding =
  (name: string): OfCodes =>
  (args) => ({ ...call(name, args), isInt: !args.some(isTensor), mayBeFloat: true });

/** Python's `%` and `//` are exact for the stored numbers, so that `1 // 0.1` is 9. */
const integerDivision =
  (sign: string, general: Binary): Binary =>
  (left, right) =>
    isExactInt(left) && isExactInt(right) && right.isPositive
      ? { ...infix(left, sign, right, BINDS.product), isInt: true }
      : general(left, right);

export const BINARY_TRANSLATIONS: Readonly<Record<BinaryOperator, Binary>> = {
  '+': (left, right) => ({ ...infix(left, '+', right, BINDS.sum), isInt: areInts([left, right]) }),
  '-': (left, right) => ({ ...infix(asNumber(left), '-', asNumber(right), BINDS.sum), isInt: areInts([left, right]) }),
  '*': (left, right) => ({
    ...infix(left, '*', right, BINDS.product),
    isInt: areInts([left, right]),
    compressed: isTensor(left) && isTensor(right) ? undefined : (left.compressed ?? right.compressed),
  }),
  '/': quotient,
  '^': (left, right) =>
    isTensor(left) && isExactInt(right)
      ? joined(`${operand(left)} ** ${operand(right, BINDS.sign)}`, BINDS.power, [left, right])
      : call('power', [asNumber(left), asNumber(right)]),
  mod: integerDivision('%', (...both) => ({
    ...call('modulo', both.map(asNumber)),
    isInt: areInts(both),
    mayBeFloat: true,
  })),
  div: integerDivision('//', (left, right) => rounding('floor')([quotient(left, right)])),
  xor: (left, right) => ({
    ...infix({ ...left, text: asInt(left) }, '^', { ...right, text: asInt(right) }, BINDS.xor),
    isInt: true,
  }),
  and: logical('and'),
  or: logical('or'),
  '<': comparison('<'),
  '<=': comparison('<='),
  '>': comparison('>'),
  '>=': comparison('>='),
  '==': comparison('=='),
  '!=': comparison('!='),
};

export const UNARY_TRANSLATIONS = {
  '-'(value: Code): Code {
    const { isInt, compressed } = value;
    // An `int` has no negative zero.
    const mayBeFloat = (isInt || value.isBool) && !value.isPositive;
    const text = mayBeFloat ? `float(${value.text})` : operand(value, BINDS.sign);
    return { ...joined(`-${text}`, BINDS.sign, [value]), isInt, mayBeFloat, compressed };
  },
  not: (value: Code): Code =>
    isTensor(value)
      ? mask(`${operand(value, BINDS.xor)} == 0`, [value])
      : { ...number(`not ${operand(asCondition(value), BINDS.not)}`, BINDS.not), isBool: true },
};

const elementwise =
  (name: string): OfCodes =>
  (args) =>
    call(args.some(isTensor) ? `torch.${name}` : name, args);

const extreme =
  (general: string, ofInts: string): OfCodes =>
  (args) => ({ ...call(args.length > 1 && args.every(isExactInt) ? ofInts : general, args), isInt: areInts(args) });

const maximum = extreme('maximum', 'max');
const minimum = extreme('minimum', 'min');

/** A list with the items of others. */
const rearranged = (text: string, lists: readonly Code[]): Code => ({
  ...number(text),
  form: lists.some(({ form }) => form === 'vectors') ? 'vectors' : 'plain',
  shares: 'mutable',
  compressed: lists.find(({ compressed }) => compressed)?.compressed,
});

const indexOfExtreme =
  (name: string): OfCodes =>
  ([list]) =>
    integer(`${name}(enumerate(${list.text}), key=lambda pair: pair[1])[0]`);

/** By the names of `FUNCTIONS`. */
export const FUNCTION_TRANSLATIONS: Readonly<Record<string, OfCodes>> = {
  ...Object.fromEntries(['sqrt', 'log2', 'log', 'exp', 'sin', 'cos', 'tanh'].map((name) => [name, elementwise(name)])),
  max: maximum,
  min: minimum,
  clip: ([x, low, high]) => minimum([{ ...maximum([x, low]), mayBeFloat: true }, high]),
  abs: (args) => ({ ...elementwise('abs')(args), isInt: areInts(args) }),
  sign: rounding('sign'),
  floor: rounding('floor'),
  ceil: rounding('ceil'),
  round: rounding('rounded'),
  length: ([list]) => integer(`len(${list.text})`),
  sum: ([list]) => number(`sum(${list.text})`),
  contains: ([list, item]) => truthValue(infix(item, 'in', list, BINDS.compare), []),
};

/** By the names of calls in plans. Methods compute the statistics of a list as a vector, so these are omitted. */
export const LIST_TRANSLATIONS: Readonly<Record<string, OfCodes>> = {
  [listCallName('+')]: (lists) => rearranged(`[${lists.map((list) => `*${operand(list)}`).join(', ')}]`, lists),
  [listCallName('reversed')]: ([list]) => rearranged(`${operand(list)}[::-1]`, [list]),
  [listCallName('zip')]: (lists) => rearranged(called('zipped', lists.map(copied)), lists),
  [listCallName('enumerate')]: ([list]) => rearranged(`[list(pair) for pair in enumerate(${copied(list)})]`, [list]),
  [listCallName('unpack')]: ([list, count]) => {
    // Python checks the number of arguments.
    const items = Array.from({ length: Number(count.text) }, (_, i) => `item${i}`).join(', ');
    return rearranged(`(lambda ${items}: [${items}])(*${operand(list)})`, [list]);
  },
  [listCallName('sort')]: ([list]) => rearranged(`sorted(${list.text})`, [list]),
  [listCallName('min')]: ([list]) => rearranged(`min(${list.text})`, [list]),
  [listCallName('max')]: ([list]) => rearranged(`max(${list.text})`, [list]),
  [listCallName('argmin')]: indexOfExtreme('min'),
  [listCallName('argmax')]: indexOfExtreme('max'),
};
