/** Counts `communicationRounds` from the calls that a method makes to the clock, whatever network carries them. */
import type { Channel, Participants } from '../../api/sending.ts';
import type { RunClock } from '../clock/clock.ts';

export interface CountingClock extends RunClock {
  rounds(): number;
}

export function countRounds(clock: RunClock): CountingClock {
  const rounds = new Float64Array(1);
  /** The channels that have sent in the current round. */
  const used = new Set<Channel | RunClock>();
  const endRound = (): void => used.clear();

  function join(channel: Channel | RunClock): void {
    if (used.size === 0) rounds[0]++;
    used.add(channel);
  }
  /** A call that is repeated, as in several gossip steps, begins another round. */
  function count(channel: Channel | RunClock): void {
    if (used.has(channel)) endRound();
    join(channel);
  }
  function countedExchanges(channel: Channel | RunClock) {
    const countOne = (): void => count(channel);
    return {
      exchange: preceded(channel.exchange, countOne),
      exchangeWith: preceded(channel.exchangeWith, countOne),
      meet: preceded(channel.meet, countOne),
      visit: preceded(channel.visit, countOne),
    };
  }

  return {
    ...clock,
    ...countedExchanges(clock),
    state: { ...clock.state, rounds },
    get step() {
      return clock.step;
    },
    rounds: () => rounds[0],
    begin: preceded(clock.begin, endRound),
    compute: preceded(clock.compute, endRound),
    computeAll: preceded(clock.computeAll, endRound),
    // All declared all-reduces use these two, and so does each step of asynchronous workers.
    reduce: preceded(clock.reduce, () => join(clock)),
    send: preceded(clock.send, () => join(clock)),
    endStep() {
      clock.endStep?.();
      endRound();
    },
    meetAt: preceded(clock.meetAt, (_ends, _edges, from, to) => {
      rounds[0] += to - from;
    }),
    channel(carried) {
      const channel = clock.channel(carried);
      const countCollective = (participants?: Participants): void => {
        if (participants?.senders?.length !== 0) count(channel);
      };
      return {
        ...channel,
        ...countedExchanges(channel),
        reduce: preceded(channel.reduce, countCollective),
        send: preceded(channel.send, countCollective),
        push: preceded(channel.push, () => count(channel)),
      };
    },
  };
}

function preceded<Args extends unknown[], Result>(
  call: (...args: Args) => Result,
  before: (...args: NoInfer<Args>) => void,
): (...args: Args) => Result {
  return (...args) => {
    before(...args);
    return call(...args);
  };
}
