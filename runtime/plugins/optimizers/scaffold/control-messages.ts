/** The common control variate of SCAFFOLD, if the workers compress their own ones, attack, or name an aggregator. */
import type { Messages, Setting, State } from '../../../api/method.ts';
import { meanOfColumns, prefixState, rowViews } from '../../../training/index.ts';

export interface ControlMessages {
  readonly state: State;
  /** `senders` send their rows of `controls`. Of the other workers, the server keeps what it has last received. */
  combine(controls: Float64Array, senders: Int32Array, out: Float64Array): void;
}

export function controlMessages(ofModel: Messages, { nWorkers, problem, facts }: Setting): ControlMessages {
  const { dimension } = problem;
  const messages = ofModel.ofFragment?.({ offset: 0, dimension, layers: facts.layers });
  if (!messages) throw new Error('`scaffold` sends two vectors per round, but these workers can only process one');
  const aggregator = messages.aggregatorOf?.(nWorkers);
  const received = new Float64Array(nWorkers * dimension);
  const sent = new Float64Array(received.length);
  const rows = rowViews(dimension)(sent);
  return {
    state: prefixState('control', { received, ...messages.state, ...aggregator?.state }),
    combine(controls, senders, out) {
      sent.set(controls);
      if (senders.length === nWorkers) {
        messages.combine(sent, out);
        return;
      }
      for (const worker of senders) messages.send?.(worker, rows[worker]);
      messages.corrupt?.(sent);
      for (const worker of senders) received.set(rows[worker], worker * dimension);
      sent.set(received);
      if (aggregator) aggregator.combine(sent, out);
      else meanOfColumns(sent, nWorkers, out);
      messages.aggregations?.add(aggregator ?? sent.length);
    },
  };
}
