/** A translated expression, with what the translation must know of its value. */
import type { Form } from '../../runtime/bodies/methods/program.ts';

/** Python's precedences. */
export const BINDS = {
  if: 0,
  or: 1,
  and: 2,
  not: 3,
  compare: 4,
  xor: 5,
  sum: 6,
  product: 7,
  sign: 8,
  power: 9,
  atom: 10,
};

export interface Code {
  readonly text: string;
  readonly binds: number;
  /** A vector is a tensor with two dimensions. A `plain` number is a Python number or a tensor without dimensions. */
  readonly form: Form;
  /** Whether it has a first dimension of workers. Gathered numbers are 1 x 1 matrices. */
  readonly isGathered?: boolean;
  /** Whether it is a whole number. It is a Python `int`, unless `mayBeFloat`. */
  readonly isInt?: boolean;
  readonly mayBeFloat?: boolean;
  readonly isBool?: boolean;
  /** Whether it is known to be above 0, so that Python can divide by it. */
  readonly isPositive?: boolean;
  /** Whether a number may be a tensor on the device, so that a branch on it would make the host wait. */
  readonly mayBeTensor?: boolean;
  /** For a comparison of such numbers: the comparison before its conversion to 1 or 0. */
  readonly condition?: Code;
  /** For a mask: the tensor of booleans that it was converted from. */
  readonly test?: string;
  /**
   * Whether it may share memory with something else: a variable that is never changed in place, one that is, or the
   * buffer for gradients, which is reused in the next step.
   */
  readonly shares?: 'constant' | 'mutable' | 'buffer';
  /** Whether it may be the result of a compressor; `lost` if it no longer has the encoded message. */
  readonly compressed?: 'kept' | 'lost';
}

export const number = (text: string, binds = BINDS.atom): Code => ({ text, binds, form: 'plain' });
export const integer = (text: string): Code => ({ ...number(text), isInt: true });
export const vector = (text: string, binds = BINDS.atom): Code => ({ text, binds, form: 'vector' });

/** Whether operators and functions must be those of PyTorch. */
export const isTensor = ({ form, isGathered }: Code): boolean => form === 'vector' || isGathered === true;

/** The text as an operand of an operator with this precedence. */
export const operand = ({ text, binds }: Code, least = BINDS.atom): string => (binds < least ? `(${text})` : text);

export const asCondition = (code: Code): Code => code.condition ?? code;

export const isExactInt = ({ isInt, mayBeFloat }: Code): boolean => isInt === true && !mayBeFloat;

export const asInt = (code: Code): string => (isExactInt(code) ? code.text : `int(${code.text})`);

/** The result of an elementwise operation. */
export const joined = (text: string, binds: number, parts: readonly Code[]): Code => ({
  text,
  binds,
  form: parts.some(({ form }) => form === 'vector') ? 'vector' : 'plain',
  isGathered: parts.some(({ isGathered }) => isGathered),
});

export const called = (name: string, args: readonly (string | false | undefined)[]): string =>
  `${name}(${args.filter(Boolean).join(', ')})`;

/** The text of a value with memory of its own. */
export function copied(code: Code): string {
  if (!code.shares) return code.text;
  if (code.form === 'vectors') return `[item.clone() for item in ${operand(code, BINDS.or)}]`;
  return code.form === 'vector' ? `${operand(code)}.clone()` : `copyLists(${code.text})`;
}
