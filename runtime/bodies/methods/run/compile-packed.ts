/**
 * The fast path for arithmetic on gathered numbers and short gathered vectors: the values of all members are packed
 * into one array per operand, so that a single loop computes them all. The results have the same bits.
 */
import type { Expr } from '../../../api/expr.ts';
import type { Frame } from '../../../base/compiler/interpreter.ts';
import { FUNCTIONS } from '../../../base/expr/functions.ts';
import { partsOf } from '../../../base/expr/walk.ts';
import { splitFormula } from '../loops/formula.ts';
import { loopOf } from '../loops/generated-loop.ts';
import { packedOf, reshapePacked } from '../packed.ts';
import type { InstructionOf, Program, Variable } from '../program.ts';
import { variablesIn } from '../reads.ts';
import { createTensor, haveSameShape, reshape, type Shape, type Tensor } from '../tensor.ts';
import { isMultiple } from './compile-set.ts';
import type { Machine } from './machine.ts';

/** Components up to which packing takes less time than a loop for each member. */
export const LONGEST_PACKED = 16;

const ARITHMETIC = ['+', '-', '*', '/', '^'];
const NUMBER: Shape = { rows: 1, columns: 1 };

const hasComponents = ({ form, isGathered }: Variable): boolean => isGathered || form === 'vector';

/** Conditions and lists of gathered numbers have other values in a loop over components, where everything is a number. */
function canPack(expr: Expr, variables: Program['variables']): boolean {
  const reads = variablesIn(expr, variables);
  if (expr.op === 'name' || !reads.some(hasComponents)) return true;
  const isNumeric =
    reads.some(({ form }) => form === 'vector') ||
    (expr.op === 'unary' && expr.operator === '-') ||
    (expr.op === 'binary' && ARITHMETIC.includes(expr.operator)) ||
    (expr.op === 'call' && FUNCTIONS.some(({ name, ofList }) => name === expr.fn && !ofList));
  return isNumeric && partsOf(expr).every((part) => canPack(part, variables));
}

/** The returned function changes nothing and returns `false` if the vectors are long, or differ in their shapes. */
export function compilePacked(
  { target, value }: InstructionOf<'set'>,
  machine: Machine,
): ((frame: Frame) => boolean) | undefined {
  const { variables } = machine.program;
  const hasVector = (expr: Expr): boolean => variablesIn(expr, variables).some(({ form }) => form === 'vector');
  const isSupported =
    target.form === 'plain'
      ? value.op !== 'name' && variablesIn(value, variables).some(hasComponents)
      : target.form === 'vector' && hasVector(value);
  if (!isSupported || !canPack(value, variables)) return undefined;
  const split = splitFormula(value, (name) => variablesIn({ op: 'name', name }, variables).some(hasComponents));
  const operands = split.vectors.flatMap((name) => variablesIn(name, variables));
  const [slot, slots] = [machine.slot(target), operands.map(machine.slot)];
  const first = operands.findIndex(({ form }) => form === 'vector');
  const [loop, computes] = [loopOf(split.formula), split.numbers.map(machine.compile)];
  const staysCompressed = isMultiple(value, hasVector);
  const numbers = new Float64Array(computes.length);
  const buffers = operands.map(createTensor);
  let out = new Float64Array(0);
  const arrays: Float64Array[] = [];

  return (frame) => {
    // An aggregator continues with its state when the number of its vectors changes.
    const { nWorkers } = machine.host;
    const leading = first < 0 ? undefined : (frame[slots[first]] as Tensor | Tensor[]);
    const shape = (Array.isArray(leading) ? leading[0] : leading) ?? NUMBER;
    const size = shape.rows * shape.columns;
    const results = frame[slot] as Tensor[];
    // Fixed members are the parts of longer vectors, in `for each layer`.
    if (size > LONGEST_PACKED || results[0]?.isFixed) return false;
    for (let k = 0; k < operands.length; k++) {
      const array = pack(frame[slots[k]], operands[k], shape, reshape(buffers[k], nWorkers, size));
      if (!array) return false;
      arrays[k] = array;
    }
    for (let k = 0; k < computes.length; k++) numbers[k] = computes[k](frame) as number;
    if (!leading) {
      if (out.length !== nWorkers) out = new Float64Array(nWorkers);
      loop(out, arrays, numbers);
      copyNumbers(out, frame[slot] as number[]);
      return true;
    }
    loop(reshapePacked(results, nWorkers, shape), arrays, numbers);
    copyCompressors(staysCompressed ? leading : undefined, results);
    return true;
  };
}

/** The components of an operand for all members, in `buffer` unless they are packed; `undefined` for another shape. */
function pack(value: unknown, { form, isGathered }: Variable, shape: Shape, buffer: Float64Array) {
  const size = shape.rows * shape.columns;
  if (form === 'plain') return repeatNumbers(value as number[], buffer, size);
  if (!isGathered) return haveSameShape(value as Tensor, shape) ? tile((value as Tensor).data, buffer) : undefined;
  const members = value as readonly Tensor[];
  if (!haveSameShape(members[0], shape)) return undefined;
  return packedOf(members) ?? concatenate(members, buffer, shape);
}

function repeatNumbers(members: readonly number[], into: Float64Array, times: number): Float64Array {
  for (let member = 0, at = 0; member < members.length; member++) {
    const number = members[member];
    for (let i = 0; i < times; i++) into[at++] = number;
  }
  return into;
}

function concatenate(members: readonly Tensor[], into: Float64Array, shape: Shape): Float64Array | undefined {
  for (let member = 0, at = 0; member < members.length; member++) {
    if (!haveSameShape(members[member], shape)) return undefined;
    const { data } = members[member];
    for (let i = 0; i < data.length; i++) into[at++] = data[i];
  }
  return into;
}

function tile(data: Float64Array, into: Float64Array): Float64Array {
  into.set(data);
  for (let filled = data.length; filled < into.length; filled *= 2) into.copyWithin(filled, 0, filled);
  return into;
}

function copyNumbers(from: Float64Array, to: number[]): void {
  for (let member = 0; member < from.length; member++) to[member] = from[member];
}

function copyCompressors(from: Tensor | Tensor[] | undefined, to: readonly Tensor[]): void {
  if (Array.isArray(from)) for (let member = 0; member < to.length; member++) to[member].sentAs = from[member].sentAs;
  else for (let member = 0; member < to.length; member++) to[member].sentAs = from?.sentAs;
}
