/** What the program of an optimizer tells about the steps of its gradients, and of the kinds that it calls. */
import type { Usage } from '../../../api/usage.ts';
import { allIn, callsIn, type InstructionOf, type Program } from '../program.ts';

/** Whether a call runs exactly once in every step. */
const isOncePerStep = ({ instructions }: Program, call: InstructionOf<'call'>): boolean => instructions.includes(call);

/** `null` if a condition or a loop decides. */
export function gradientsPerStep(program: Program): number | null {
  const calls = callsIn(program.instructions).filter(({ word }) => word.evaluates === 'gradient');
  return calls.every((call) => isOncePerStep(program, call)) ? calls.length : null;
}

/** A schedule runs as long as the body if it is only read at `step`, and an optimizer if it is called once per step. */
export function innerUsageOf(program: Program, usage: Usage): Readonly<Record<string, Usage>> {
  const calls = callsIn(program.instructions).filter(
    ({ word }) => word.calls === 'schedule' || word.calls === 'optimizer',
  );
  const step = program.inputs.get('step');
  const isStep = (call: InstructionOf<'call'>): boolean =>
    call.args[1] === step ||
    allIn(program.instructions).some(
      (one) =>
        one.do === 'set' &&
        one.target === call.args[1] &&
        !one.target.written &&
        one.value.op === 'name' &&
        one.value.name === step?.name,
    );
  const entries = [...program.inputs].flatMap(([name, variable]) => {
    const own = calls.filter(({ args }) => args[0] === variable);
    if (own.length === 0) return [];
    const followsRun = own.every((call) =>
      call.word.calls === 'schedule' ? isStep(call) : isOncePerStep(program, call),
    );
    return [[name, followsRun ? { length: usage.length } : {}] as const];
  });
  return Object.fromEntries(entries);
}
