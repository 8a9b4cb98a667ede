// Reports the CPU time of each test file, with its threads and child processes, on Linux. Wall times would hide these
// costs, because suites run side by side. Every process of Mocha appends lines of `seconds TAB file` to one report.
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { measureCpuTime } from './cpu-time.mjs';

/** @import { Context, RootHookObject } from 'mocha' */

/** @type {(file: string, seconds: number) => string} */
const lineOf = (file, seconds) => `${seconds.toFixed(2)}\t${file}\n`;

/**
 * Lets the test processes that start from now on write to `report`.
 * @param {string} report
 * @returns {() => boolean} leaves one line per file, the most expensive first; returns whether any file was measured
 */
export function collectFileCpuTimes(report) {
  rmSync(report, { force: true });
  process.env.SYNCLINE_CPU_TIMES = path.resolve(report);
  return () => {
    if (!existsSync(report)) return false;
    /** @type {Map<string, number>} */
    const totals = new Map();
    for (const line of readFileSync(report, 'utf8').trimEnd().split('\n')) {
      const [seconds, file] = line.split('\t');
      // Tests of new plugins start Mocha in temporary folders, whose time their own files already include.
      if (file.startsWith('..')) continue;
      totals.set(file, (totals.get(file) ?? 0) + Number(seconds));
    }
    const sorted = [...totals].sort((a, b) => b[1] - a[1]);
    writeFileSync(report, sorted.map(([file, seconds]) => lineOf(file, seconds)).join(''));
    return true;
  };
}

/**
 * Mocha calls this if its `require` names the module. A file is charged all the time since the previous one ended.
 * @param {(file: string) => string} [sourceOf] the name of a test file in the report
 * @returns {RootHookObject}
 */
export function mochaHooks(sourceOf = (file) => path.relative('.', file)) {
  const report = process.env.SYNCLINE_CPU_TIMES;
  const measurement = report && measureCpuTime(process.pid);
  if (!measurement) return {};
  /** @type {number} */
  let charged;
  /** @param {string} file */
  const charge = (file) => {
    const total = measurement.read();
    appendFileSync(report, lineOf(sourceOf(file), total - charged));
    charged = total;
  };
  return {
    /** @this {Context} */
    beforeAll() {
      charged ??= measurement.read();
      const root = this.runnable().parent;
      if (!root) return;
      const [first, ...others] = new Set([...root.tests, ...root.suites].flatMap(({ file }) => file ?? []));
      // With `--parallel`, each file has a root suite of its own.
      const suites = others.length === 0 ? [root] : root.suites;
      for (const suite of suites) suite.afterAll(() => charge(suite.file ?? first));
    },
  };
}
