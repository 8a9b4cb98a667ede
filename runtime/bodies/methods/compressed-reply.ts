/**
 * Finds the compressor through which a mean reaches the workers, if it reaches them in no other way. A server then
 * sends only the compressed vector back. What lies between the two, such as error feedback, runs on the server.
 */
import type { BoundKind } from '../../api/descriptor.ts';
import type { Expr } from '../../api/expr.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import { FOLLOWED_STEPS, following, isCompression, takesTime } from './follow-values.ts';
import { allIn, type Instruction, type InstructionOf, type Program, type Variable } from './program.ts';
import { variablesIn } from './reads.ts';
import type { Tensor } from './tensor.ts';

type Call = InstructionOf<'call'>;

export interface Reply {
  /** Calls a compressor, or an optimizer that may compress its gradient. */
  readonly call: Call;
  /** The called kind, from values that exist before the mean. */
  readonly kind: Expr;
}

/** The compressor of a reply, given the value of its `kind`. */
export function replyCompressor({ descriptor, values, label }: BoundKind, problem: ProblemFacts): Tensor['sentAs'] {
  if (descriptor.category === 'optimizer') return descriptor.facts(values).reply?.(problem);
  return descriptor.category === 'compressor' ? { descriptor, values, label } : undefined;
}

export function replyOfAverage(program: Program, average: Call, own: ReadonlySet<Instruction>): Reply | undefined {
  if (average.word.sends !== 'average' || average.target.form !== 'vector') return undefined;
  const call = soleExit(program, average, (exit, readers) => {
    if (readers.some(takesTime)) return false;
    // The mean of a group differs between workers anyway. Otherwise only replicated values are known to a server.
    return own.has(average)
      ? isCompression(exit) && exit.args[1] === average.target
      : readers.every((one) => !own.has(one));
  });
  const kind = call && valueBefore(program, average, { op: 'name', name: call.args[0].name });
  return call && kind && { call, kind };
}

const knownRules = new WeakMap<Program, Call | undefined>();

/** The same for `gradient` in an update rule, whose workers need `x`. */
export function replyCallOfRule(program: Program): Call | undefined {
  if (!knownRules.has(program)) {
    const { inputs } = program;
    const setsWeights = (one: Instruction): boolean => 'target' in one && one.target === inputs.get('x');
    knownRules.set(
      program,
      soleExit(program, inputs.get('gradient') as Variable, (_, readers) => !readers.some(setsWeights)),
    );
  }
  return knownRules.get(program);
}

const takesAsGradient = (one: Instruction, depending: ReadonlySet<Variable>): boolean =>
  one.do === 'call' && one.word.calls === 'optimizer' && !depending.has(one.args[1]);

/** The only call through which the mean passes, if `isOnServer` holds for all that reads the mean up to there. */
function soleExit(
  program: Program,
  mean: Call | Variable,
  isOnServer: (exit: Call, readers: readonly Instruction[]) => boolean,
): Call | undefined {
  for (const isExit of [isCompression, takesAsGradient]) {
    const readers: Instruction[] = [];
    const exits = new Set<Call>();
    for (const { one, depends, depending, isSkipped } of following(program, mean, FOLLOWED_STEPS, isExit)) {
      if (!depends || isSkipped) continue;
      readers.push(one);
      if (isExit(one, depending)) exits.add(one as Call);
    }
    const [exit] = exits;
    if (exits.size === 1 && isOnServer(exit, readers)) return exit;
  }
  return undefined;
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
