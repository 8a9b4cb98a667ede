/** Finds methods such as particle swarms, whose workers search from different points and only read the loss. */
import { allIn, blocksOf, callsIn, type Program, type Variable } from '../program.ts';
import { readBy } from '../reads.ts';
import type { CheckedBody } from './check-body.ts';

/**
 * Whether the workers are particles that begin at the start of the problem. A method that estimates gradients from
 * losses near `x` trains one model, unless `hasOneLoss`: without samples and noise, workers have nothing to divide.
 */
export function isSwarm({ program, own }: CheckedBody, hasOneLoss: boolean): boolean {
  const x = program.inputs.get('x');
  const evaluations = callsIn(program.instructions).filter(({ word }) => word.evaluates);
  if (!own || !x || evaluations.length === 0 || evaluations.some(({ word }) => word.evaluates !== 'loss')) return false;
  // Without noise, particles that start together stay together, so `x` need not differ between them.
  const positions = [x, ...copiesOf(x, program)].filter((one) => one.isOwn || (hasOneLoss && one === x));
  const searches = (hasOneLoss && x.isOwn) || evaluations.every(({ args }) => positions.includes(args[0]));
  return searches && !placesWorkers(x, positions, program);
}

/** The states that start at `x`. */
const copiesOf = (x: Variable, { instructions }: Program): readonly Variable[] =>
  instructions
    .flatMap((one) => (one.do === 'once' ? one.body : []))
    .flatMap((one) => (one.do === 'set' && one.value.op === 'name' && one.value.name === x.name ? one.target : []));

/** Whether the body chooses the first positions: it replaces `x` unread, or sets one under a condition on `step` before any loss. */
function placesWorkers(x: Variable, positions: readonly Variable[], program: Program): boolean {
  const { instructions, inputs, variables } = program;
  const all = allIn(instructions);
  const firstRead = all.findIndex((one) => readBy(one, variables).includes(x));
  const unread = firstRead < 0 ? all : all.slice(0, firstRead);
  if (unread.some((one) => 'target' in one && one.target === x)) return true;
  const firstLoss = all.findIndex((one) => one.do === 'call' && one.word.evaluates);
  return all
    .slice(0, firstLoss)
    .filter((one) => one.do === 'if' && readBy(one, variables).some((read) => read === inputs.get('step')))
    .flatMap((one) => blocksOf(one).flatMap(allIn))
    .some((one) => 'target' in one && positions.includes(one.target));
}
