/**
 * The cost of searches: `node --import tsx test/bench/searches.ts`. `PYTHON` names a Python with Optuna. `--long` has
 * more noisy searches and the estimated times of all examples, and takes some minutes more. The measurement is bundled, for the reason that `run.ts` gives.
 */
import { spawnSync } from 'node:child_process';
import { buildSync } from 'esbuild';
import { mean } from 'simple-statistics';
import { intervalOfMean } from '../../runtime/base/expr/intervals.ts';
import { judge } from './goals.ts';
import type { Compared } from './search-costs.ts';

const BUNDLE = 'out/search-costs.cjs';
/** The programs take turns, and the fastest turn of each counts. */
const TURNS = 3;
const BUDGETS = [20, 60, 120];
const IS_LONG = process.argv.includes('--long');

buildSync({
  entryPoints: ['test/bench/search-costs.ts'],
  outfile: BUNDLE,
  bundle: true,
  platform: 'node',
  mainFields: ['module', 'main'],
  logLevel: 'error',
  logOverride: { 'empty-import-meta': 'silent' },
});

function answerOf<T>(command: string, ...args: string[]): T | undefined {
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8' });
  return status === 0 ? JSON.parse(stdout) : undefined;
}

function measured<T>(...args: string[]): T {
  const found = answerOf<T>(process.execPath, BUNDLE, ...args);
  if (!found) throw new Error(`expected ${BUNDLE} ${args.join(' ')} to end well`);
  return found;
}

function print(name: string, figure: string, goal = '', verdict = ''): void {
  console.log(`${name.padEnd(54)}${figure.padStart(12)}  ${goal.padStart(30)}  ${verdict}`.trimEnd());
}

const printJudged = (name: string, figure: string, goal: string, ratio: number | undefined): void =>
  print(name, figure, goal, judge(name, ratio));

const budgets = BUDGETS.map(String);
const turns = Array.from({ length: TURNS }, () => [
  measured<number[]>('choices', ...budgets),
  answerOf<number[]>(process.env.PYTHON ?? 'python3', 'test/bench/searches.py', ...budgets),
]);
const [ours, optuna] = [0, 1].map((program) =>
  BUDGETS.map((_, i) => Math.min(...turns.map((turn) => turn[program]?.[i] ?? Number.NaN))),
);
const seconds = (value: number): string => (Number.isNaN(value) ? 'skipped' : `${value.toFixed(3)} s`);
const toOptuna = Number.isNaN(optuna[1]) ? undefined : ours[1] / optuna[1];
print('searches, processor time', 'Syncline', 'goal');
printJudged('choosing 60 trials of four settings', seconds(ours[1]), `Optuna: ${seconds(optuna[1])}`, toOptuna);
// Each in a process of its own, as in a run.
const [few, many] = ['20', '120'].map((budget) => Math.min(...turns.map(() => measured<number>('first', budget))));
printJudged('120 trials against 20', `${(many / few).toFixed(1)} times`, '6 times', many / (6 * few));
const [warm, ofOptuna] = [ours, optuna].map((times) => (times[2] / times[0]).toFixed(1));
print('  with compiled code', `${warm} times`, toOptuna === undefined ? '' : `Optuna: ${ofOptuna} times`);

type Steps = { readonly steps: number; readonly freshSteps: number; readonly answers: readonly number[] };

/** The goal is set for iris; the other problems show how far it carries. */
function printSteps(problem: string, nSearches: number): void {
  const [whole, stopped] = ['whole', 'stopped'].map((how) => measured<Steps>('steps', problem, `${nSearches}`, how));
  const shareOf = (steps: number): string => `${Math.round((100 * steps) / whole.steps)} %`;
  const name = `steps of ${nSearches} noisy searches for time, ${problem}`;
  if (problem !== 'iris') print(name, shareOf(stopped.steps));
  else printJudged(name, shareOf(stopped.steps), 'a third of those without stops', (3 * stopped.steps) / whole.steps);
  print('  with their fresh seeds', shareOf(stopped.steps + stopped.freshSteps));
  // Both searches of a pair have the same seed.
  const logRatios = stopped.answers.map((one, i) => Math.log(one / whole.answers[i]));
  const [low, middle, high] = [-1, 0, 1].map((side) =>
    Math.exp(mean(logRatios) + side * Number(intervalOfMean(logRatios))).toFixed(2),
  );
  print('  their answers against those without stops', `${middle} times`, `95 % interval: ${low} to ${high}`);
}

// Twenty searches tell the steps; answers differ so much that they need more.
for (const problem of IS_LONG ? ['iris', 'quadratic', 'blobs'] : ['iris']) printSteps(problem, IS_LONG ? 120 : 20);

/** The factor by which an estimate is off. An upper bound can only be too low. */
const errorOf = ({ estimated, seconds, isUpperBound }: Compared): number =>
  Math.max(seconds / estimated, isUpperBound ? 1 : estimated / seconds);
const ratioOf = ({ estimated, seconds }: Compared): string => (estimated / seconds).toFixed(2);
for (const one of measured<Compared[]>('estimates')) {
  printJudged(`estimated by measured time, ${one.name}`, ratioOf(one), 'from 1/3 to 3', errorOf(one) / 3);
}

if (IS_LONG) {
  // Shorter estimates are not shown to users, and such runs mostly wait for the compiler.
  const long = measured<Compared[]>('examples').filter(({ estimated, seconds }) => Math.max(estimated, seconds) >= 1);
  for (const isUpperBound of [false, true]) {
    const own = long.filter((one) => one.isUpperBound === isUpperBound);
    const missed = own.filter((one) => errorOf(one) > 3);
    const [name, goal] = isUpperBound ? ['that may end early', 'at least 1/3'] : ['of known length', 'from 1/3 to 3'];
    printJudged(
      `examples of a second or more, ${name}`,
      `${own.length - missed.length} of ${own.length}`,
      goal,
      Math.max(...own.map(errorOf)) / 3,
    );
    for (const one of isUpperBound ? own : missed) print(`  ${one.name}`, ratioOf(one));
  }
}
