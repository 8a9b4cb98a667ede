/** The random numbers in the first values of a problem's states, and whether its text gives them to each worker. */
import { allIn, callsIn, type InstructionOf, type Program } from '../program.ts';
import { readBy } from '../reads.ts';
import { constantsOf } from '../words/word.ts';

type Call = InstructionOf<'call'>;

/** Also those that a state reads from a `let`. */
function startDraws({ instructions, variables }: Program): readonly Call[] {
  const untilLast = instructions.slice(0, instructions.findLastIndex((one) => one.do === 'once') + 1);
  const needed = new Set(untilLast.flatMap((one) => (one.do === 'once' ? one.target : [])));
  for (const one of allIn(untilLast).toReversed())
    if ('target' in one && needed.has(one.target)) for (const read of readBy(one, variables)) needed.add(read);
  return callsIn(untilLast).filter(
    ({ word, source, target }) => word.isRandom && needed.has(target) && constantsOf(word, source).fixed !== true,
  );
}

const isShared = ({ word, source }: Call): boolean => constantsOf(word, source).shared === true;

/** A call ends with the last argument that is written, and has defaults for those before it. */
const writesShared = ({ word, source }: Call): boolean =>
  source.op === 'call' && word.params[source.args.length - 1]?.name === 'shared';

/** Whether a draw has `shared: false`, so that each worker gets its own start. */
export const hasOwnStarts = (program: Program): boolean =>
  startDraws(program).some((draw) => writesShared(draw) && !isShared(draw));

/** The draws without `shared`. */
export const openStartDraws = (program: Program): readonly Call[] =>
  startDraws(program).filter((draw) => !writesShared(draw) && !isShared(draw));
