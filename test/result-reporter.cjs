// Mocha's spec reporter, which also writes the `Results` of `scripts/test/run-steps.mjs` to the file that is named by
// SYNCLINE_RESULTS while tests run, and lists the slowest files and tests at the end.
const { mkdirSync, writeFileSync } = require('node:fs');
const { dirname, relative, sep } = require('node:path');
const { reporters } = require('mocha');

/** ms between two writes of the results. */
const INTERVAL = 500;
/** Characters of a message. The output has all of it. */
const MAX_MESSAGE = 1500;
const N_SLOWEST = 20;

module.exports = class ResultReporter extends reporters.Spec {
  constructor(runner, options) {
    super(runner, options);
    const target = process.env.SYNCLINE_RESULTS;
    if (!target) return;
    mkdirSync(dirname(target), { recursive: true });
    const sourceOf = options.reporterOption?.sourceOf ?? ((file) => relative('.', file).replaceAll(sep, '/'));
    const fileOf = ({ file }) => (file ? sourceOf(file) : undefined);
    const failures = [];
    const finished = {};
    const durations = [];
    let writtenAt = 0;
    const write = (more) => {
      const { passes: passed, failures: failed, pending } = runner.stats;
      writeFileSync(target, `${JSON.stringify({ passed, failed, pending, failures, ...more })}\n`);
      writtenAt = performance.now();
    };
    const addDuration = (test) => {
      if (test.duration) durations.push({ file: fileOf(test), title: test.fullTitle(), ms: test.duration });
    };
    runner.on('hook end', addDuration);
    runner.on('test end', (test) => {
      addDuration(test);
      if (performance.now() - writtenAt > INTERVAL) write();
    });
    runner.on('pass', (test) => {
      if (failures.length === 0 && test.file) finished[fileOf(test)] = (finished[fileOf(test)] ?? 0) + 1;
    });
    runner.on('fail', (test, error) => {
      // A failed root hook has no file; it belongs to the last test.
      if (failures.length === 0) delete finished[fileOf(test) ?? Object.keys(finished).at(-1)];
      failures.push({ title: test.fullTitle(), file: fileOf(test), message: describeError(error) });
      write();
    });
    runner.once('end', () => {
      write({ finished, durations });
      for (const nameOf of [({ file }) => file, ({ title }) => title])
        reporters.Base.consoleLog(slowest(durations, nameOf));
    });
  }
};

/** The message, and the first place in a test. */
function describeError(error) {
  const message = String(error?.message ?? error).trimEnd();
  const [place] = /(?<=^ +at .*)\btest[\\/][^\s()]+:\d+/m.exec(error?.stack ?? '') ?? [];
  const shown = message.length > MAX_MESSAGE ? `${message.slice(0, MAX_MESSAGE)} ...` : message;
  return place ? `${shown}\nat ${place}` : shown;
}

function slowest(durations, nameOf) {
  const totals = new Map();
  for (const one of durations) totals.set(nameOf(one), (totals.get(nameOf(one)) ?? 0) + one.ms);
  const rows = [...totals].sort((a, b) => b[1] - a[1]).slice(0, N_SLOWEST);
  return rows.map(([name, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${name}\n`).join('');
}
