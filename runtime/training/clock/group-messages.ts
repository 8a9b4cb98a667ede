/** The sizes of the messages that some workers send in one call, and of their result. All sizes are in B. */
import type { Sending } from '../../api/team.ts';
import { resultSize, sendingAt } from './payload.ts';

export interface ChannelMessages {
  readonly sending: Sending;
  /** Replaces `sending` if each worker chooses its own compression. It can change between two calls. */
  readonly byWorker?: readonly Sending[];
}

export interface GroupMessages {
  readonly areEqual: boolean;
  readonly largest: Sending;
  /** The sum over the senders. */
  readonly total: number;
  /** The size of the mean. If the senders get it with different compressors, the largest size. */
  readonly result: number;
  /** The size of the mean for each sender, if the messages are not equal. */
  readonly results?: readonly number[];
}

export const messageOf = ({ sending, byWorker }: ChannelMessages, worker: number, step: number): Sending =>
  sendingAt(byWorker?.[worker] ?? sending, step);

/** A total order of all that affects the clock, so that the numbers of the workers never break a tie. */
const compare = (a: Sending, b: Sending): number =>
  a.size - b.size ||
  Number(a.isGathered ?? false) - Number(b.isGathered ?? false) ||
  (a.messages ?? 1) - (b.messages ?? 1) ||
  (a.replyShare ?? 0) - (b.replyShare ?? 0);

export function groupMessages(channel: ChannelMessages, senders: readonly number[], step: number): GroupMessages {
  const first = messageOf(channel, senders[0] ?? 0, step);
  if (!channel.byWorker || senders.every((worker) => compare(messageOf(channel, worker, step), first) === 0)) {
    return {
      areEqual: true,
      largest: first,
      total: senders.length * first.size,
      result: resultSize(first, senders.length),
    };
  }
  const messages = senders.map((worker) => messageOf(channel, worker, step));
  const largest = messages.reduce((a, b) => (compare(b, a) > 0 ? b : a));
  const total = messages.reduce((sum, { size }) => sum + size, 0);
  const { size, model = size } = largest;
  const mean = messages.some(({ isGathered }) => isGathered) ? Math.min(total, model) : size;
  const results = messages.map(({ replyShare }) => (replyShare === undefined ? mean : replyShare * model));
  return { areEqual: false, largest, total, result: results.reduce((a, b) => Math.max(a, b)), results };
}
