/** The time limit of plugins, for loading and for each call. It only stops code that probably never ends. */
import { CONFIG_NAME } from '../../api/plugin.ts';

export const TIMEOUT_SETTING = 'pluginTimeoutSeconds';

/** The default limit in s. A large network takes some seconds to build. */
export const PLUGIN_SECONDS = 60;

/** A command or run no longer calls a method that was stopped this often, so that a sweep over an endless loop ends. */
export const MAX_STOPS = 5;

/** What the watch of a run is told while a plugin is loaded. */
export const LOADING = 'loading it';

export const timeoutMessage = (what: string, seconds: number): string =>
  `${what} took longer than ${seconds} s; if it needs more time, raise \`${TIMEOUT_SETTING}\` in \`${CONFIG_NAME}\``;

export const refusalMessage = (seconds: number): string =>
  timeoutMessage(`it is no longer called, because ${MAX_STOPS} calls`, seconds);

export interface PollClock {
  /** Returns a function that stops the calls. They do not keep the process alive. */
  every(ms: number, call: () => void): () => void;
}

const SYSTEM_CLOCK: PollClock = {
  every(ms, call) {
    const timer = setInterval(call, ms).unref();
    return () => clearInterval(timer);
  },
};

/** ms */
const POLL_INTERVAL = 50;

/**
 * Calls `onPoll` regularly with the seconds since the start, until the returned function is called. It counts the polls
 * instead of reading a clock, so a suspension of the process counts as one interval.
 */
export function pollActiveTime(onPoll: (seconds: number) => void, clock = SYSTEM_CLOCK): () => void {
  let nPolls = 0;
  return clock.every(POLL_INTERVAL, () => onPoll((++nPolls * POLL_INTERVAL) / 1000));
}
