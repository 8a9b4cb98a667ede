/** Follows the result of a call through the text of a program, to find a compressed reply and calls that could overlap. */
import type { Expr } from '../../api/expr.ts';
import { allIn, blocksOf, type Instruction, type InstructionOf, type Program, type Variable } from './program.ts';
import { readBy, variablesIn } from './reads.ts';

type Call = InstructionOf<'call'>;

/**
 * The instructions after `origin` in the order of the text, through `nSteps` steps, and whether each depends on its
 * result. The result of an instruction for which `absorbs` holds does not.
 */
function* following(program: Program, origin: Call, nSteps: number, absorbs = (_: Instruction) => false) {
  const all = allIn(program.instructions);
  const blocks = [program.instructions, ...all.flatMap(blocksOf)];
  // Only these are certain to run, and so to overwrite a variable.
  const certain = new Set(blocks.filter((block) => allIn(block).includes(origin)).flat());
  const depending = new Set<Variable>([origin.target]);
  const controlled = new Set<Instruction>();
  const first = all.indexOf(origin);
  for (let k = 1; k <= nSteps * all.length; k++) {
    const one = all[(first + k) % all.length];
    const depends = controlled.has(one) || readBy(one, program.variables).some((read) => depending.has(read));
    yield { one, depends };
    if (depends) for (const inner of blocksOf(one).flat()) controlled.add(inner);
    if (!('target' in one) || one.do === 'once' || one === origin) continue;
    if (depends && !absorbs(one)) depending.add(one.target);
    else if (certain.has(one)) depending.delete(one.target);
  }
}

const takesTime = (one: Instruction): one is Call =>
  one.do === 'call' && (one.word.computes === true || one.word.sends !== undefined);

const isCompression = (one: Instruction): one is Call => one.do === 'call' && one.word.calls === 'compressor';

/**
 * The compressor through which the result of an `average` reaches the workers, if it reaches them in no other way. What
 * lies between the two calls, such as error feedback, runs on the server.
 */
export function replyCompressor(program: Program, call: Call, own: ReadonlySet<Instruction>): Expr | undefined {
  if (call.word.sends !== 'average') return undefined;
  const readers = new Set(
    [...following(program, call, 3, isCompression)].flatMap(({ one, depends }) => (depends ? [one] : [])),
  );
  const [compression, ...others] = [...readers].filter(isCompression);
  if (!compression || others.length > 0 || [...readers].some(takesTime)) return undefined;
  // The mean of a group differs between workers anyway. Otherwise only common values are known to a server.
  const isOnServer = own.has(call) ? compression.args[1] === call.target : [...readers].every((one) => !own.has(one));
  return isOnServer ? valueBefore(program, call, { op: 'name', name: compression.args[0].name }) : undefined;
}

/** An expression that has the value of `expr` already when the call runs. */
function valueBefore(program: Program, call: Call, expr: Expr): Expr | undefined {
  const all = allIn(program.instructions);
  const writes = (variable: Variable) =>
    all.slice(all.indexOf(call)).filter((one) => 'target' in one && one.target === variable);
  const [write, ...more] = variablesIn(expr, program.variables).flatMap(writes);
  if (!write) return expr;
  const isAlias = expr.op === 'name' && more.length === 0 && write.do === 'set' && write.declares;
  return isAlias ? valueBefore(program, call, write.value) : undefined;
}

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
