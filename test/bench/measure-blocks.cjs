// Preloaded into the language server: writes how long its main thread works without a pause, in processor time, so that other processes
// do not count. Each line has the time of the end and the duration, in ms. Only Linux tells the time of a thread.
const { appendFileSync, readFileSync } = require('node:fs');
const { isMainThread } = require('node:worker_threads');

/** Shorter ones are not written. */
const SHORT = 10;

if (isMainThread) {
  const worked = () => Number(readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ')[0]) / 1e6;
  let before = worked();
  const look = () => {
    const now = worked();
    if (now - before > SHORT) appendFileSync(process.env.SYNCLINE_BLOCKS, `${Date.now()} ${now - before}\n`);
    before = now;
  };
  setInterval(look, 1).unref();
}
