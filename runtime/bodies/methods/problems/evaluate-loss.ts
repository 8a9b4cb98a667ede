/**
 * Runs the program of a problem for one worker and one draw of samples. Values are never changed, so that the tape can
 * go back through them. A number that depends on the weights is a tensor with one component.
 */

import type { Expr } from '../../../api/expr.ts';
import { BodyError, MOST_STATEMENTS, spend } from '../../../base/compiler/interpreter.ts';
import { writtenName } from '../../../base/expr/call-names.ts';
import { EvaluationError } from '../../../base/expr/evaluate.ts';
import { FUNCTIONS } from '../../../base/expr/functions.ts';
import { applyListFunction, LIST_CALLS } from '../../../base/expr/list-functions.ts';
import type { CallExpr } from '../../../base/expr/walk.ts';
import type { Block, Instruction, InstructionOf, Variable } from '../program.ts';
import { variablesIn } from '../reads.ts';
import { type Machine, passIn } from '../run/machine.ts';
import { asTensor, copyInto, type Tensor, tensorOn } from '../tensor.ts';
import { itemOf } from '../words/folds.ts';
import type { Call } from '../words/word.ts';
import { SampleMatrix } from './sample-matrix.ts';
import { type Differentiable, differentiable, type Tape } from './tape.ts';

/** Does not read the components of a sample matrix, which would build them. */
const isTensor = (value: unknown): value is Tensor => typeof value === 'object' && value !== null && 'columns' in value;

const hasTensor = (value: unknown): boolean => isTensor(value) || (Array.isArray(value) && value.some(hasTensor));

const SCALAR = { rows: 1, columns: 1 };

export interface Evaluation {
  readonly worker: number;
  readonly tape: Tape;
  /** The value of a state. `initial` computes the one that the text gives. */
  weights(state: Variable, initial: () => Tensor): Tensor;
}

interface CompiledExpr {
  readonly reads: readonly Variable[];
  /** Positions of `reads` in the frame. */
  readonly slots: readonly number[];
  readonly compute: (frame: unknown[]) => unknown;
  /** One formula for each combination of tensors and numbers that `reads` have had. */
  readonly formulas: { readonly areTensors: readonly boolean[]; readonly formula: Differentiable }[];
}

/** Returns the function that runs instructions, and gives the value of `loss` after them. */
export function createEvaluator(machine: Machine): (block: Block, evaluation: Evaluation) => unknown {
  const { host, program, interpreter } = machine;
  const [frame] = machine.frames;
  const get = (variable: Variable): unknown => frame[machine.slot(variable)];
  const put = (variable: Variable, value: unknown): void => {
    frame[machine.slot(variable)] = value;
  };
  const compiled = new Map<Expr, CompiledExpr>();
  const calls = new Map<Instruction, Map<string | number, Call>>();

  function entryOf(expr: Expr): CompiledExpr {
    const known = compiled.get(expr);
    if (known) return known;
    const reads = variablesIn(expr, program.variables);
    const entry = { reads, slots: reads.map((one) => machine.slot(one)), compute: machine.compile(expr), formulas: [] };
    compiled.set(expr, entry);
    return entry;
  }

  /** For conditions, indices and ranges, which have no derivative. */
  function plainValue(expr: Expr): unknown {
    if (expr.op === 'literal') return expr.value;
    const { reads, compute } = entryOf(expr);
    if (!reads.some((one) => one.form === 'plain' && isTensor(get(one)))) return compute(frame);
    return compute(frame.map((value) => (!(value instanceof SampleMatrix) && isTensor(value) ? value.data[0] : value)));
  }

  const holdsTensor = (slot: number): boolean => hasTensor(frame[slot]);

  function formulaOf(expr: Expr, { reads, slots, formulas }: CompiledExpr): Differentiable {
    for (const { areTensors, formula } of formulas) {
      if (slots.every((slot, k) => holdsTensor(slot) === areTensors[k])) return formula;
    }
    const areTensors = slots.map(holdsTensor);
    const formula = differentiable(expr, (name) => reads.some((one, k) => areTensors[k] && one.name === name));
    formulas.push({ areTensors, formula });
    return formula;
  }

  function evaluated(expr: Expr, tape: Tape): unknown {
    if (expr.op === 'list') return expr.items.map((item) => evaluated(item, tape));
    if (expr.op === 'index')
      return expr.indices.reduce(
        (list, at) => itemOf(list as [], Number(plainValue(at))),
        evaluated(expr.target, tape),
      );
    if (expr.op === 'literal') return expr.value;
    const entry = entryOf(expr);
    if (expr.op === 'name' || !entry.slots.some(holdsTensor)) return entry.compute(frame);
    if (expr.op === 'call' && expr.fn === 'length') return plainValue(expr);
    if (expr.op === 'call' && expr.fn === 'sum') return sumOf(evaluated(expr.args[0], tape) as unknown[], tape);
    if (expr.op === 'call' && !FUNCTIONS.some(({ name }) => name === expr.fn)) return evaluatedCall(expr, tape);
    const formula = formulaOf(expr, entry);
    return formula.apply(
      formula.vectors.map((part) => asTensor(evaluated(part, tape))),
      formula.numbers.map((part) => Number(plainValue(part))),
      tape,
    );
  }

  /** A call that is not differentiated by a formula, with arguments that depend on the weights. */
  function evaluatedCall(call: CallExpr, tape: Tape): unknown {
    const args = call.args.map((arg) => evaluated(arg, tape));
    const ofLists = LIST_CALLS.get(call.fn);
    if (ofLists?.items === 'any') return applyListFunction(ofLists, args);
    const isOnTape = (value: unknown): boolean => (Array.isArray(value) ? value.some(isOnTape) : tape.has(value));
    if (ofLists?.gives === 'number' || !args.some(isOnTape)) return plainValue(call);
    throw new EvaluationError(
      `\`${writtenName(call.fn)}\` has no derivative here; use the functions of vectors, or a \`fn\` without recursion, \`while\` and \`break\``,
    );
  }

  function callValue(instruction: InstructionOf<'call'>, { worker, tape }: Evaluation): unknown {
    const { word } = instruction;
    const given = instruction.args.map(get);
    if (word.joinsItems) return JOINS[word.joinsItems](given[0] as unknown[], tape);
    if (word.selectsItem && given.length === 2) return itemOf(given[0] as Tensor[], asTensor(given[1]).data[0]);
    const product =
      word.acceleratorWork === 'matmul' && given[0] instanceof SampleMatrix && given[0].times(given[1] as Tensor, tape);
    if (product) return product;
    const args = given.map((arg, k) => (instruction.args[k].form === 'plain' && isTensor(arg) ? arg.data[0] : arg));
    const key = word.keepsState ? `${worker} ${machine.pass}` : worker;
    const known = calls.get(instruction) ?? new Map<string | number, Call>();
    const call = known.get(key) ?? (word.start?.({ host, worker, isOwn: true }) as Call);
    if (!known.has(key)) calls.set(instruction, known.set(key, call));
    const result = call(...(args as never[]));
    const depends = (word.replacesElement ? given : args).some(tape.has) && !word.isConstant;
    if (result instanceof SampleMatrix || (!depends && !isTensor(result))) return result;
    const out = tape.allocate(isTensor(result) ? result : SCALAR);
    if (isTensor(result)) copyInto(out, result);
    else out.data[0] = Number(result);
    if (!depends) return out;
    if (!word.back) throw new EvaluationError(`\`${word.shown ?? word.name}\` has no derivative`);
    tape.record(out, (by) => word.back?.(by, args as never, given.map(tape.gradientOf), out));
    return out;
  }

  function run(block: Block, evaluation: Evaluation): void {
    const { tape } = evaluation;
    for (const one of block) {
      interpreter.at = one.at;
      spend(interpreter);
      if (one.do === 'set') {
        const value = evaluated(one.value, tape);
        const fills = one.target.form === 'vector' && entryOf(one.value).reads.every(({ form }) => form !== 'vector');
        put(
          one.target,
          fills && !one.declares ? repeated(value, get(one.target) as Tensor, tape) : fills ? asTensor(value) : value,
        );
      } else if (one.do === 'call') put(one.target, callValue(one, evaluation));
      else if (one.do === 'append') {
        // A list is only read when it is complete, so it can grow in place.
        if (one.value) (get(one.target) as unknown[]).push(get(one.value));
        else put(one.target, []);
      } else if (one.do === 'setItem') {
        put(one.target, withItem(get(one.target), one.indices.map(plainValue) as number[], get(one.value)));
      } else if (one.do === 'if') run(plainValue(one.condition) ? one.whenTrue : one.whenFalse, evaluation);
      else if (one.do === 'for') {
        const { pass } = machine;
        const list = one.values.op === 'span' ? plainValue(one.values) : evaluated(one.values, tape);
        for (const [index, item] of (list as unknown[]).entries()) {
          machine.pass = passIn(pass, index);
          put(one.target, item);
          run(one.body, evaluation);
        }
        machine.pass = pass;
      } else if (one.do === 'once') {
        const initial = (): Tensor => {
          run(one.body, evaluation);
          return get(one.target) as Tensor;
        };
        put(one.target, evaluation.weights(one.target, initial));
      } else if (one.do === 'mark') machine.watcher?.reach(one, [0]);
      else if (one.do === 'require' && !plainValue(one.condition)) {
        throw new BodyError('body/require', one.at, one.message);
      }
    }
  }

  const loss = program.inputs.get('loss') as Variable;
  return (block, evaluation) => {
    interpreter.left = MOST_STATEMENTS;
    interpreter.held = 0;
    machine.pass = 0;
    put(loss, 0);
    run(block, evaluation);
    return get(loss);
  };
}

function withItem(list: unknown, [index, ...rest]: readonly number[], value: unknown): unknown {
  const item = itemOf(list as unknown[], index);
  return (list as unknown[]).with(index, rest.length > 0 ? withItem(item, rest, value) : value);
}

const [A, B]: readonly Expr[] = ['a', 'b'].map((name) => ({ op: 'name', name }));
let addition: Differentiable | undefined;

function added(a: unknown, b: unknown, tape: Tape): Tensor {
  addition ??= differentiable({ op: 'binary', operator: '+', left: A, right: B }, () => true);
  return addition.apply([asTensor(a), asTensor(b)], [], tape);
}

const sumOf = (items: readonly unknown[], tape: Tape): unknown =>
  items.reduce((sum, item) => added(sum, item, tape), 0);

const repeated = (value: unknown, { data, rows, columns }: Tensor, tape: Tape): Tensor =>
  added(tensorOn(new Float64Array(data.length), rows, columns), value, tape);

function vectorOf(items: readonly unknown[], tape: Tape): Tensor {
  const out = tensorOn(Float64Array.from(items, (item) => asTensor(item).data[0]));
  if (!items.some(tape.has)) return out;
  tape.record(out, (by) => {
    for (const [i, item] of items.entries()) {
      const into = tape.gradientOf(item);
      if (into) into[0] += by[i];
    }
  });
  return out;
}

const JOINS = { sum: sumOf, stack: vectorOf };
