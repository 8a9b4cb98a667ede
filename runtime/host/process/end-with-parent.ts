/**
 * Ends this process when the one that started it has ended, also by `kill -9` or a crash. A thread watches for it,
 * because the main thread gets no events while it computes.
 */
import { Worker } from 'node:worker_threads';

/** ms */
const INTERVAL = 300;

/** An orphan gets another parent, except on Windows, where signal 0 tells that the first one is gone. */
const WATCH = `
const { workerData: parent } = require('node:worker_threads');
setInterval(() => {
  let isThere = process.ppid === parent;
  try {
    process.kill(parent, 0);
  } catch (error) {
    isThere &&= error.code !== 'ESRCH';
  }
  if (!isThere) process.kill(process.pid, 'SIGKILL');
}, ${INTERVAL});`;

/** Only for a forked process: one that was started by hand may outlive its shell. */
export function endWithParent(): void {
  if (!process.send) return;
  const thread = new Worker(WATCH, { eval: true, workerData: process.ppid, execArgv: [], env: {} });
  // Without the thread, the process still ends at its next event.
  thread.on('error', () => {}).unref();
}
