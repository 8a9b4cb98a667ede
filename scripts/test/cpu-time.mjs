// Measures the CPU time of a process with all its descendants, on Linux. `time` would miss those that outlive their
// parent, such as the processes of VS Code and Chromium.
import { readProcesses, withDescendants } from './processes.mjs';

/** @import { ProcessTime } from './processes.mjs' */
/** ms between samples, which grow rarer in a long step because they cost CPU time. The time after the last one is not counted. */
const INTERVAL = { first: 1000, growth: 1.02, longest: 6000 };

/**
 * @param {number} root
 * @returns {(processes: readonly ProcessTime[]) => number} takes a sample, and returns the CPU seconds so far
 */
export function createCpuCounter(root) {
  let pids = new Set([root]);
  let previous = 0;
  let total = 0;
  return (processes) => {
    const members = withDescendants(processes, (pid) => pids.has(pid));
    pids = new Set(members.map(({ pid }) => pid));
    const current = members.reduce((sum, { seconds }) => sum + seconds, 0);
    // The sum falls when an orphan ends, because no member inherits its time.
    total += Math.max(0, current - previous);
    previous = current;
    return total;
  };
}

/**
 * @param {number | undefined} pid
 * @returns {{ read(): number, stop(): number } | undefined} both return the seconds so far; `undefined` on other systems
 */
export function measureCpuTime(pid) {
  if (process.platform !== 'linux' || pid === undefined) return undefined;
  const count = createCpuCounter(pid);
  const read = () => count(readProcesses());
  let delay = INTERVAL.first;
  const sample = () => {
    read();
    delay = Math.min(delay * INTERVAL.growth, INTERVAL.longest);
    timer = setTimeout(sample, delay).unref();
  };
  let timer = setTimeout(sample, delay).unref();
  return {
    read,
    stop() {
      clearTimeout(timer);
      return count([]);
    },
  };
}
