/** What the workers of a run send in an all-reduce, from the facts of their kind, the problem and the optimizer. */
import type { Sending } from '../../api/team.ts';
import type { TrainedParts } from '../methods/check-fit.ts';

/** B, per number: single precision. */
export const BYTES_PER_NUMBER = 4;

/** One entry for each fragment of the model that is sent in turn; most methods have one. */
export function sentBy({
  problem,
  optimizer,
  workers,
}: Pick<TrainedParts, 'problem' | 'optimizer' | 'workers'>): readonly Sending[] {
  const facts = problem.descriptor.facts(problem.values);
  const sendingOf = (of: typeof facts): Sending =>
    workers?.descriptor.sends?.(workers.values, of) ?? { size: BYTES_PER_NUMBER * of.dimension };
  const whole = sendingOf(facts);
  const { aggregation, sentShare = 1, fragments } = optimizer.descriptor.facts(optimizer.values);
  // An optimizer that combines the gradients itself needs each of them.
  if (sentShare >= 1) return [aggregation ? gathered(whole) : whole];
  const equalShare = (sending: Sending): Sending =>
    inAllStages(sending, (one) => ({
      ...one,
      size: sentShare * one.size,
      ...(one.model !== undefined && { model: sentShare * one.model }),
    }));
  if (!fragments) return [equalShare(whole)];
  return fragments(facts).map(({ dimension, layers }) => {
    const own = sendingOf({ ...facts, dimension, layers });
    // A stated size does not follow the layers of the problem.
    if (own.isSizeStated) return equalShare(whole);
    return own.model === undefined || own.model < (whole.model ?? 0) ? own : equalShare(own);
  });
}

export const inAllStages = ({ later, ...first }: Sending, change: (sending: Sending) => Sending): Sending => ({
  ...change(first),
  ...(later && { later: later.map((stage) => ({ ...stage, sending: change(stage.sending) })) }),
});

/** Every worker receives all messages, so that no aggregator replies. */
export const gathered = (sending: Sending): Sending =>
  inAllStages(sending, ({ replyShare: _, ...one }) => ({ ...one, isGathered: true }));

/** Number of workers that take part in a round. Prevents that rounding in a product such as 0.29 * 100 removes one. */
export const nTakingPart = (nWorkers: number, participation = 1): number =>
  Math.max(1, Math.floor(nWorkers * participation + 1e-9));
