/** Counts the statements and gradients of a running body against the work limit, with the costs of the estimates. */
import type { Interpreter } from '../../../base/compiler/interpreter.ts';
import { spendWork } from '../../../base/numbers/work-limit.ts';
import { callTime, PER_COMPONENT, PER_NUMBER, PER_VECTOR } from '../costs/instruction-time.ts';
import type { Instruction, InstructionOf } from '../program.ts';
import { variablesIn } from '../reads.ts';
import { isTensor } from '../tensor.ts';
import { NANOSECONDS_PER_WORK } from '../words/word.ts';
import type { Execute, Machine } from './machine.ts';

/** Everything that the interpreter charges to its own budget, such as loops and list items, then counts as work too. */
export function countStatements(interpreter: Interpreter): void {
  let { left } = interpreter;
  Object.defineProperty(interpreter, 'left', {
    get: () => left,
    set(value: number) {
      if (value < left) spendWork(((left - value) * PER_NUMBER) / NANOSECONDS_PER_WORK);
      left = value;
    },
  });
}

export function withCountedWork(instruction: Instruction, run: Execute, machine: Machine): Execute {
  if (
    instruction.do !== 'set' &&
    instruction.do !== 'setItem' &&
    instruction.do !== 'append' &&
    instruction.do !== 'call'
  )
    return run;
  const { frames, host, program } = machine;
  const { target } = instruction;
  const read =
    instruction.do === 'call'
      ? instruction.args
      : instruction.do === 'set'
        ? variablesIn(instruction.value, program.variables)
        : [instruction.value ?? target];
  const slots = [target, ...read].filter(({ form }) => form !== 'plain').map(machine.slot);
  const isPerWorker = target.isOwn || (instruction.do === 'call' && instruction.word.sends !== undefined);
  const nMembers =
    target.isGathered && !(instruction.do === 'call' && instruction.word.givesGathered) ? host.nWorkers : 1;
  /** The work of one worker changes only with the size of the values. */
  let last = { size: -1, count: -1, work: 0 };
  return (workers) => {
    const frame = frames[workers[0]];
    let [size, count] = [1, 1];
    for (const slot of slots) {
      const value = frame[slot];
      const first = Array.isArray(value) ? value[0] : value;
      if (Array.isArray(value) && !target.isGathered) count = Math.max(count, value.length);
      if (isTensor(first)) size = Math.max(size, first.rows * first.columns);
    }
    if (size !== last.size || count !== last.count) {
      const overhead = slots.length > 0 ? PER_VECTOR : PER_NUMBER;
      const work =
        instruction.do === 'call'
          ? workOfCall(instruction, machine, workers[0], size, count)
          : (size * count * PER_COMPONENT) / NANOSECONDS_PER_WORK;
      last = { size, count, work: overhead / NANOSECONDS_PER_WORK + work };
    }
    spendWork(last.work * nMembers * (isPerWorker ? workers.length : 1));
    run(workers);
  };
}

function workOfCall(
  call: InstructionOf<'call'>,
  machine: Machine,
  worker: number,
  size: number,
  count: number,
): number {
  const { nWorkers, dimension, layers, training } = machine.host;
  const problem = training?.setting.facts;
  const args = call.args.map((arg) => machine.frames[worker][machine.slot(arg)]);
  // A time is NaN if it needs the shape of a gathered value.
  const time = callTime(call, args, { size, count, nWorkers, dimension, layers, problem }) || size * count;
  const evaluates = call.word.computes || call.word.evaluates;
  const ofProblem = evaluates ? (problem?.estimatedGradientWork ?? problem?.gradientWork ?? dimension) : 0;
  return time / NANOSECONDS_PER_WORK + ofProblem;
}
