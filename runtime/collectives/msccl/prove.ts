/** Proves that an MSCCL program computes its collective for every timing of its thread blocks. Errors refer to positions in the XML. */
import type { FileError } from '../../base/files/file-error.ts';
import { buffersOf, isSummed } from './buffers.ts';
import { execute, type Outcome } from './execute.ts';
import { errorAt, type Program } from './program.ts';

/**
 * Returns the execution from which the schedule is derived.
 * @throws FileError
 */
export function proveProgram(program: Program): Outcome {
  let first: Outcome | undefined;
  for (const inPlace of program.inPlace) {
    for (const areSendsLate of [false, true]) {
      const outcome = execute(program, inPlace, areSendsLate);
      const fault = faultOf(program, outcome, areSendsLate);
      if (fault) throw fault;
      first ??= outcome;
    }
  }
  return first!;
}

function faultOf(program: Program, { results }: Outcome, isOtherOrder: boolean): FileError | undefined {
  const hint = isOtherOrder
    ? 'the result depends on which thread block runs first: make the later one wait for the earlier with `depid` and `deps`'
    : undefined;
  for (const [rank, chunks] of results.entries()) {
    const { output } = buffersOf(program, rank);
    for (const [chunk, value] of chunks.entries()) {
      const start = program.blocks.find((block) => block.rank === rank)?.steps[0] ?? { line: 1, column: 1 };
      const place = value?.doubled ?? value?.writer ?? start;
      if (!value) return errorAt(place, `GPU ${rank} ends with nothing in chunk ${chunk} of its output`, hint);
      if (value.chunk !== output[chunk]) {
        return errorAt(
          place,
          `GPU ${rank} ends with ${nameOf(program, value.chunk)} in the place of ${nameOf(program, output[chunk])}`,
          hint,
        );
      }
      const contributor = value.counts.findIndex((times) => (isSummed(program) ? times !== 1 : times > 1));
      if (contributor < 0) continue;
      const times = value.counts[contributor];
      const found = times === 0 ? 'found none' : `found it ${times} times`;
      const expected = `expected the contribution of GPU ${contributor} once in chunk ${chunk} of GPU ${rank}`;
      return errorAt(place, `${expected}, ${found}`, hint);
    }
  }
  return undefined;
}

const nameOf = ({ collective, nChunks }: Program, chunk: number): string =>
  collective === 'allToAll' ? `chunk ${chunk % nChunks} of GPU ${Math.floor(chunk / nChunks)}` : `chunk ${chunk}`;
