/** Counts `communicationRounds` from the calls that a method makes to the clock, whatever network carries them. */
import type { Channel, Participants } from '../../api/sending.ts';
import type { RunClock } from '../clock/clock.ts';

export interface CountingClock extends RunClock {
  rounds(): number;
}

export function countRounds(clock: RunClock): CountingClock {
  const rounds = new Float64Array(1);
  /** Whether the next collective joins the round of the previous one. */
  let isOpen = false;

  function endRound(): void {
    isOpen = false;
  }
  function countOne(): void {
    rounds[0]++;
  }
  function countCollective(participants?: Participants): void {
    if (isOpen || participants?.senders?.length === 0) return;
    countOne();
    isOpen = true;
  }
  function countedExchanges(channel: Channel | RunClock) {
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
    // Each step of asynchronous workers reports one reduction too.
    reduce: preceded(clock.reduce, countCollective),
    send: preceded(clock.send, countCollective),
    endStep() {
      clock.endStep?.();
      endRound();
    },
    meetAt: preceded(clock.meetAt, (_ends, _edges, from, to) => {
      rounds[0] += to - from;
    }),
    channel(carried) {
      const channel = clock.channel(carried);
      return {
        ...channel,
        ...countedExchanges(channel),
        reduce: preceded(channel.reduce, countCollective),
        send: preceded(channel.send, countCollective),
        push: preceded(channel.push, countOne),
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
