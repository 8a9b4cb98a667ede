/** What a worker sends in one call of a body, for the times of a run and for the hints of the editor. */
import type { BoundKind } from '../../api/descriptor.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import type { SentMessage } from '../../api/sending.ts';
import type { Sending, WorkersDescriptor } from '../../api/team.ts';
import { BYTES_PER_NUMBER, gathered, inAllStages, sendingWith, withReply } from './sent-by.ts';

type Workers = BoundKind<WorkersDescriptor>;

export function sentIn(message: SentMessage, problem: ProblemFacts, workers: Workers | undefined): Sending {
  const sending = sizeOf(message, problem, workers);
  if (message.form === 'gather') return gathered(sending);
  if (!message.reply) return sending;
  const reply = sizeOf({ ...message, compressor: message.reply }, problem, workers);
  return withReply(sending, reply, BYTES_PER_NUMBER * message.count);
}

/** Whether the problem is timed as a model of another size. */
export function hasStatedSize(problem: ProblemFacts, workers: Workers | undefined): boolean {
  const dense = BYTES_PER_NUMBER * problem.dimension;
  return (sendingWith(undefined, problem, workers).model ?? dense) !== dense;
}

function sizeOf(
  { count, layers, isNumber, isMasked, compressor }: SentMessage,
  problem: ProblemFacts,
  workers?: Workers,
): Sending {
  const sendingOf = (facts: ProblemFacts): Sending => sendingWith(compressor, facts, workers);
  const whole = sendingOf(problem);
  if (isNumber) return { size: BYTES_PER_NUMBER, reached: whole.reached };
  if (count === problem.dimension) return whole;
  const own = sendingOf({ ...problem, dimension: count, layers, works: undefined });
  if (own.model === undefined || own.model !== whole.model) return own;
  // A part has the same share of a stated size as of the problem.
  const share = count / problem.dimension;
  return inAllStages(own, ({ workload, size, model = size, ...rest }) => ({
    ...rest,
    // A mask shrinks the buckets of `overlap` as a compressor does. A single layer has no buckets.
    ...(isMasked && workload && { workload }),
    size: share * size,
    model: share * model,
  }));
}
