/** Frees the device memory of intermediate results after their last use. */
import { release } from '../../../api/device/vectors.ts';
import { allIn, type Block, type Instruction, type Variable } from '../program.ts';
import { readBy } from '../reads.ts';
import type { Execute, Machine } from '../run/machine.ts';
import type { Tensor } from '../tensor.ts';

/** Other calls can return a vector that is still needed, such as an item of a list. */
function temporaryOf(one: Instruction): Variable | undefined {
  if (one.do !== 'set' && !(one.do === 'call' && (one.word.computes || one.word.calls))) return undefined;
  const { target } = one;
  return target.written === '' && target.form === 'vector' && !target.isGathered ? target : undefined;
}

/** `runs` are the compiled instructions of the block. */
export function releasingTemporaries(block: Block, runs: readonly Execute[], machine: Machine): readonly Execute[] {
  const { program, frames } = machine;
  // Deferred instructions read their operands later than the program says.
  if (machine.pairs?.deferred.size) return runs;
  const countReads = (instructions: Block, variable: Variable): number =>
    allIn(instructions).filter((one) =>
      (one.do === 'mark' ? [...one.names.values()] : readBy(one, program.variables)).includes(variable),
    ).length;
  const slotsAfter = block.map((): number[] => []);
  for (const [place, instruction] of block.entries()) {
    const variable = temporaryOf(instruction);
    if (!variable) continue;
    if (countReads(block.slice(place + 1), variable) < countReads(program.instructions, variable)) continue;
    slotsAfter[block.findLastIndex((one) => countReads([one], variable) > 0)]?.push(machine.slot(variable));
  }
  return runs.map((run, place) => (workers) => {
    run(workers);
    for (const slot of slotsAfter[place]) for (const worker of workers) release((frames[worker][slot] as Tensor).data);
  });
}
