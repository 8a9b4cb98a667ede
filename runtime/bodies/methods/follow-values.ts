/** Follows the result of a call through the text of a program, and finds calls that could overlap. */
import { allIn, blocksOf, type Instruction, type InstructionOf, type Program, type Variable } from './program.ts';
import { readBy } from './reads.ts';

type Call = InstructionOf<'call'>;

export interface Followed {
  readonly one: Instruction;
  /** Whether it reads a dependent variable, or is under a condition that does. */
  readonly depends: boolean;
  /** The dependent variables before it runs. Valid until the next instruction. */
  readonly depending: ReadonlySet<Variable>;
  /** Whether it initializes a state in a later step, and so does not run. */
  readonly isSkipped: boolean;
}

/**
 * The instructions after `origin`, a call or an input of the step, in the order of the text through `nSteps` steps.
 * The result of an instruction for which `absorbs` holds does not depend on the origin.
 */
export function* following(
  program: Program,
  origin: Call | Variable,
  nSteps: number,
  absorbs: (one: Instruction, depending: ReadonlySet<Variable>) => boolean = () => false,
): Generator<Followed> {
  const all = allIn(program.instructions);
  const call = 'do' in origin ? origin : undefined;
  const around = all.flatMap(blocksOf).filter((block) => call && allIn(block).includes(call));
  // Only these are certain to run, and so to overwrite a variable.
  const certain = new Set(
    [program.instructions, ...around].flat().flatMap((one) => (one.do === 'each' ? one.body : [one])),
  );
  const initial = new Set(allIn(all.filter((one) => one.do === 'once')));
  const depending = new Set<Variable>(['do' in origin ? origin.target : origin]);
  const controlled = new Set<Instruction>();
  const first = call ? all.indexOf(call) : -1;
  for (let k = first + 1; k <= first + nSteps * all.length; k++) {
    const one = all[k % all.length];
    const depends = controlled.has(one) || readBy(one, program.variables).some((read) => depending.has(read));
    const isSkipped = k >= all.length && initial.has(one);
    yield { one, depends, depending, isSkipped };
    if (isSkipped) continue;
    if (depends) for (const inner of blocksOf(one).flat()) controlled.add(inner);
    if (!('target' in one) || one.do === 'once' || one === origin) continue;
    if (depends && !absorbs(one, depending)) depending.add(one.target);
    else if (certain.has(one)) depending.delete(one.target);
  }
}

/** Steps through which a value is followed. It can pass through a state in each of them. */
export const FOLLOWED_STEPS = 3;

export const takesTime = (one: Instruction): one is Call =>
  one.do === 'call' && (one.word.computes === true || one.word.sends !== undefined);

export const isCompression = (one: Instruction): boolean => one.do === 'call' && one.word.calls === 'compressor';

/** A call next to this message that could run at the same time, because neither needs the result of the other. */
export function overlapping(program: Program, message: Call): Call | undefined {
  if (message.word.isPairwise) return undefined;
  const calls = allIn(program.instructions).filter(takesTime);
  const dependsOn = (origin: Call, call: Call): boolean =>
    [...following(program, origin, 1)].some(({ one, depends }) => one === call && depends);
  const place = calls.indexOf(message);
  const [before, after] = [calls[place - 1], calls[(place + 1) % calls.length]];
  // Collectives, and messages to all neighbours, use the same links as other messages.
  const canOverlap = (other: Call): boolean =>
    other !== message && (other.word.computes === true || [message, other].every(({ word }) => word.isPointToPoint));
  if (canOverlap(after) && !dependsOn(message, after)) return after;
  return before && canOverlap(before) && !dependsOn(before, message) ? before : undefined;
}
