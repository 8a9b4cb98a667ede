// Ends the test processes when `npm test` is terminated. On Windows, Node does this itself, with a job object.
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { constants } from 'node:os';
import { readProcesses, readProcessFile, withDescendants } from './processes.mjs';

/** @import { Process } from './processes.mjs' */

/** ms between two checks of whether a process has ended. */
const INTERVAL = 200;
/** ms in which a process can clean up before it is killed. */
const GRACE_PERIOD = 3000;

/** Call it before the first process starts. The exit code is 128 plus the number of the signal. */
export function endDescendantsOnTermination() {
  if (process.platform === 'win32') return;
  // Servers and detached runs outlive their parents, but keep their environment.
  const marker = randomUUID();
  process.env.SYNCLINE_TEST_RUN = marker;
  /** @param {NodeJS.Signals} signal */
  const terminate = (signal) => {
    endDescendants(marker);
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, terminate);

  // npm sends a signal only to the shell of its script, which can end without passing it on.
  if (process.env.npm_lifecycle_event !== 'test') return;
  const parent = process.ppid;
  setInterval(() => {
    if (process.ppid !== parent) terminate('SIGTERM');
  }, INTERVAL).unref();
}

/**
 * Blocks the event loop, so that no further step or second attempt starts.
 * @param {string} marker
 */
function endDescendants(marker) {
  /** @param {readonly number[]} known */
  const findRunning = (known) =>
    withDescendants(
      listProcesses(),
      (pid) => pid === process.pid || known.includes(pid) || readProcessFile(pid, 'environ').includes(marker),
    ).flatMap(({ pid, hasEnded }) => (hasEnded || pid === process.pid ? [] : pid));

  let running = findRunning([]);
  send('SIGTERM', running);
  for (let waited = 0; running.length > 0 && waited < 2 * GRACE_PERIOD; waited += INTERVAL) {
    if (waited >= GRACE_PERIOD) send('SIGKILL', running);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, INTERVAL);
    running = findRunning(running);
  }
}

/** @returns {readonly Process[]} */
function listProcesses() {
  if (process.platform === 'linux') return readProcesses();
  const ps = spawnSync('ps', ['-A', '-o', 'pid,ppid,state'], { encoding: 'utf8' });
  return [...ps.stdout.matchAll(/^ *(\d+) +(\d+) +(\S)/gm)]
    .map(([, pid, parent, state]) => ({ pid: Number(pid), parent: Number(parent), hasEnded: state === 'Z' }))
    .filter(({ pid }) => pid !== ps.pid);
}

/** @type {(signal: NodeJS.Signals, pids: readonly number[]) => void} */
function send(signal, pids) {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch {
      // It has just ended.
    }
  }
}
