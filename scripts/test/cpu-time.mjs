// Measures the CPU time of a process with all its descendants, on Linux. `time` would miss those that outlive their
// parent, such as the processes of VS Code and Chromium.
import { readdirSync, readFileSync } from 'node:fs';

/** ms between samples, which grow rarer in a long step because they cost CPU time. The time after the last one is not counted. */
const INTERVAL = { first: 1000, growth: 1.02, longest: 6000 };
const TICKS_PER_SECOND = 100;

/**
 * @typedef {object} ProcessTime
 * @property {number} pid
 * @property {number} parent
 * @property {number} seconds Includes the ended children that it has waited for.
 */

/** @returns {readonly ProcessTime[]} */
function readProcesses() {
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.flatMap((pid) => {
    try {
      const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
      // See proc_pid_stat(5). The name in parentheses can contain blanks.
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
      return { pid, parent: Number(fields[1]), seconds: ticks / TICKS_PER_SECOND };
    } catch {
      // It has just ended.
      return [];
    }
  });
}

/**
 * @param {number} root
 * @returns {(processes: readonly ProcessTime[]) => number} takes a sample, and returns the CPU seconds so far
 */
export function createCpuCounter(root) {
  let pids = new Set([root]);
  let previous = 0;
  let total = 0;
  return (processes) => {
    const members = new Set(processes.filter(({ pid }) => pids.has(pid)));
    for (const { pid } of members) {
      for (const child of processes.filter(({ parent }) => parent === pid)) members.add(child);
    }
    pids = new Set([...members].map(({ pid }) => pid));
    const current = [...members].reduce((sum, { seconds }) => sum + seconds, 0);
    // The sum falls when an orphan ends, because no member inherits its time.
    total += Math.max(0, current - previous);
    previous = current;
    return total;
  };
}

/**
 * @param {number | undefined} pid
 * @returns {() => number | undefined} ends the measurement, and returns seconds; `undefined` on other systems
 */
export function measureCpuTime(pid) {
  if (process.platform !== 'linux' || pid === undefined) return () => undefined;
  const count = createCpuCounter(pid);
  let delay = INTERVAL.first;
  const sample = () => {
    count(readProcesses());
    delay = Math.min(delay * INTERVAL.growth, INTERVAL.longest);
    timer = setTimeout(sample, delay);
  };
  let timer = setTimeout(sample, delay);
  return () => {
    clearTimeout(timer);
    return count([]);
  };
}
