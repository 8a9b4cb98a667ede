// A worker that crashes in some runs: it ends its thread, fills its heap, or throws an error that is not caught. Written in JavaScript, so
// that its threads load the bundle and no sources.
const ENDS = 3;
const FILLS = 5;
const BREAKS = 8;

module.exports = async (batch) => {
  const has = (run) => batch.runs.includes(run);
  if (has(ENDS)) process.exit(7);
  if (has(FILLS)) fillHeap();
  if (has(BREAKS)) {
    setImmediate(() => {
      throw new TypeError('x is not a function');
    });
    await new Promise(() => {});
  }
  return require('../../../../dist/worker.cjs').default(batch);
};
Object.assign(module.exports, { ENDS, FILLS, BREAKS });

function fillHeap() {
  const kept = [];
  // A few large arrays: the engine looks through many small ones again and again before it gives up.
  for (;;) kept.push(new Array(1_000_000).fill(1 / 3));
}
