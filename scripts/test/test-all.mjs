// `npm test`: installs missing packages, builds, and runs the steps of the chosen suites. `options.mjs` has the usage.
// This script needs no packages.
import '../setup/check-node.mjs';
import { collectFileCpuTimes } from './file-cpu-times.mjs';
import { OptionError, readOptions, USAGE } from './options.mjs';
import { createProgress } from './progress.mjs';
import { LOGS, runSteps } from './run-steps.mjs';
import { stepsOf } from './steps.mjs';
import { summarize } from './summary.mjs';

import { endDescendantsOnTermination } from './termination.mjs';

const CPU_TIMES = `${LOGS}/cpu-times.tsv`;
/** @returns {Promise<number>} the exit code */
async function main() {
  const options = readOptions(process.argv.slice(2));
  if (options.help) {
    console.log(USAGE);
    return 0;
  }
  endDescendantsOnTermination();
  const finishCpuTimes = collectFileCpuTimes(CPU_TIMES);
  const progress = createProgress(process.stdout, process.uptime);
  const timer = setInterval(progress.tick, 1000);
  const outcomes = await runSteps(stepsOf(options), progress);
  clearInterval(timer);
  progress.close();
  const { text, hasPassed } = summarize(outcomes, options, process.uptime(), finishCpuTimes() ? CPU_TIMES : undefined);
  console.log(text);
  return hasPassed ? 0 : 1;
}

try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof OptionError)) throw error;
  console.error(`error: ${error.message}\n\n${USAGE}`);
  process.exitCode = 2;
}
