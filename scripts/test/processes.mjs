// Lists the processes of a Linux machine, and finds the descendants of some of them.
import { readdirSync, readFileSync } from 'node:fs';

const TICKS_PER_SECOND = 100;

/**
 * @typedef {object} Process
 * @property {number} pid
 * @property {number} parent
 * @property {boolean} [hasEnded] It is listed only because its parent has not waited for it yet.
 */

/** @typedef {Process & { seconds: number }} ProcessTime The CPU time includes the children that it has waited for. */

/** @returns {readonly ProcessTime[]} */
export function readProcesses() {
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.flatMap((pid) => {
    const stat = readProcessFile(pid, 'stat');
    if (stat === '') return [];
    // See proc_pid_stat(5). The name in parentheses can contain blanks.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
    return { pid, parent: Number(fields[1]), hasEnded: fields[0] === 'Z', seconds: ticks / TICKS_PER_SECOND };
  });
}

/**
 * Empty if the process has just ended or may not be read, and on other systems than Linux.
 * @type {(pid: number, name: 'stat' | 'environ') => string}
 */
export function readProcessFile(pid, name) {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    return '';
  }
}

/**
 * @template {Process} P
 * @param {readonly P[]} processes
 * @param {(pid: number) => boolean} isRoot
 * @returns {readonly P[]} the roots and their descendants
 */
export function withDescendants(processes, isRoot) {
  const members = new Set(processes.filter(({ pid }) => isRoot(pid)));
  for (const { pid } of members) {
    for (const child of processes.filter(({ parent }) => parent === pid)) members.add(child);
  }
  return [...members];
}
