/**
 * Finds the loops that feed the result of a call back into that call. In `for k in 1 .. 5 { x = inner(x, g) }`, the
 * iterations are steps of one method, so a state for each of them is rarely meant. In a loop over blocks of the
 * weights, it is.
 */
import type { Expr } from '../../../api/expr.ts';
import { partsOf } from '../../../base/expr/walk.ts';
import { allIn, blocksOf, type Instruction, type InstructionOf, type Program, type Variable } from '../program.ts';
import { readBy, variablesIn } from '../reads.ts';

type Call = InstructionOf<'call'>;
type Loop = InstructionOf<'for'>;

const known = new WeakMap<Call, readonly number[]>();

/** For each such loop around the call: the number of loops, also over layers, between the two. */
export function feedbackDepths(program: Program, call: Call): readonly number[] {
  const cached = known.get(call);
  if (cached) return cached;
  const around = allIn(program.instructions)
    .filter((one) => (one.do === 'for' || one.do === 'each') && allIn(one.body).includes(call))
    .reverse();
  const depths = around.flatMap((loop, depth) => (loop.do === 'for' && feedsBack(program, loop, call) ? [depth] : []));
  known.set(call, depths);
  return depths;
}

/** The variables that depend on `origin` through these instructions or their conditions, in any order. */
function dependents(program: Program, origin: Variable, instructions: readonly Instruction[]): ReadonlySet<Variable> {
  const found = new Set([origin]);
  for (let size = 0; size < found.size; ) {
    size = found.size;
    for (const one of instructions) {
      if (!readBy(one, program.variables).some((read) => found.has(read))) continue;
      for (const set of one.do === 'if' ? allIn([one]) : [one]) if ('target' in set) found.add(set.target);
    }
  }
  return found;
}

function feedsBack(program: Program, loop: Loop, call: Call): boolean {
  const { variables } = program;
  const all = allIn(loop.body);
  const ofIteration = dependents(program, loop.target, all);
  // Masks such as `masks[k]` follow from the loop's variable, but from neither the call nor the gradient.
  const computed = all.flatMap((one) =>
    one.do === 'call' && (one === call || one.word.evaluates) ? [...dependents(program, one.target, all)] : [],
  );
  const isSelector = (variable: Variable): boolean => ofIteration.has(variable) && !computed.includes(variable);
  const hasVector = (expr: Expr): boolean => variablesIn(expr, variables).some(({ form }) => form !== 'plain');
  const isMask = (expr: Expr): boolean =>
    hasVector(expr) &&
    variablesIn(expr, variables).some(isSelector) &&
    !variablesIn(expr, variables).some((variable) => computed.includes(variable));
  const appliesMask = (expr: Expr): boolean =>
    (expr.op === 'if' && isMask(expr.condition)) ||
    (expr.op === 'binary' &&
      expr.operator === '*' &&
      [expr.left, expr.right].every(hasVector) &&
      [expr.left, expr.right].some(isMask)) ||
    partsOf(expr).some(appliesMask);

  /** Whether each iteration works on its own block: with a mask, or as an item of a list or an element of a vector. */
  function selectsBlock(one: Instruction): boolean {
    if (one.do === 'set') return appliesMask(one.value);
    if (one.do === 'setItem') return one.indices.some((index) => variablesIn(index, variables).some(isSelector));
    if (one.do !== 'call') return false;
    if (one.word.replacesElement) return one.args.some(isSelector);
    return one.args.some((arg, i) => one.word.params[i]?.name === 'only' && isSelector(arg));
  }
  if (selectsBlock(call)) return false;

  // Follows the result from the call to the end of the loop, and through the next iteration up to the call.
  const place = all.indexOf(call);
  const enclosing = all.flatMap(blocksOf).filter((block) => allIn(block).includes(call));
  const certain = new Set([loop.body, ...enclosing].flat());
  const depending = new Set([call.target]);
  const masked = new Set<Variable>();
  for (const one of [...all.slice(place + 1), ...all.slice(0, place)]) {
    if (!('target' in one)) continue;
    const reads = readBy(one, variables);
    const isBlock = selectsBlock(one);
    if (isBlock || (one.do === 'set' && reads.some((read) => masked.has(read)))) masked.add(one.target);
    if (!isBlock && reads.some((read) => depending.has(read))) depending.add(one.target);
    else if (certain.has(one)) depending.delete(one.target);
  }
  const vectors = call.args.filter(({ form }) => form !== 'plain');
  return vectors.some((arg) => depending.has(arg)) && !vectors.some((arg) => masked.has(arg));
}
