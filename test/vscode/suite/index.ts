/** Entry point that VS Code calls inside the extension host, in the desktop version and in code-server. */
import { appendFileSync, mkdirSync, readdirSync } from 'node:fs';
import * as path from 'node:path';
import { format } from 'node:util';
import Mocha from 'mocha';
import { mochaHooks } from '../../../scripts/test/file-cpu-times.mjs';
import { HANG_LIMIT } from '../../hang-limit.ts';
import ResultReporter from '../../result-reporter.cjs';
import { measure } from './bench.ts';

/** The source of a bundled test file. */
const sourceOf = (file: string): string => `test/vscode/suite/${path.basename(file, '.cjs')}.ts`;

export async function run(): Promise<void> {
  const { SYNCLINE_OUTPUT: output, SYNCLINE_GREP: fgrep, SYNCLINE_FILES: named, SYNCLINE_BENCH: bench } = process.env;
  if (bench) return measure(bench);
  // The console of an extension host is only in a log, so the output is written to a file, which the runner prints.
  if (output) {
    mkdirSync(path.dirname(output), { recursive: true });
    const print = (...args: unknown[]) => appendFileSync(output, `${format(...args)}\n`);
    (Mocha.reporters.Base as unknown as { consoleLog: typeof print }).consoleLog = print;
  }
  const mocha = new Mocha({ ui: 'bdd', timeout: 2 * HANG_LIMIT, color: false, fgrep });
  mocha.rootHooks(mochaHooks(sourceOf));
  mocha.reporter(ResultReporter, { sourceOf });
  const files = readdirSync(__dirname).filter((name) => name.endsWith('.test.cjs'));
  for (const file of files.sort())
    if (!named || named.split(',').includes(sourceOf(file))) mocha.addFile(path.join(__dirname, file));
  const nFailed = await new Promise<number>((resolve) => mocha.run(resolve));
  if (nFailed > 0) throw new Error(`${nFailed} tests failed`);
}
