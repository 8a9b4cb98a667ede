/**
 * Response times of the extension in a real VS Code, with their goals: `node --import tsx test/bench/vscode.ts`. Needs the programs that
 * `npm run setup:vscode` installs, and builds as for the package. Other load on the machine changes the
 * results.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { VscodeFigures } from '../vscode/suite/bench.ts';
import { judge } from './goals.ts';
import { onThisMachine } from './reference.ts';

/** ms that the results may take longer than an empty panel, because VS Code needs most of the time for the panel itself. */
const PANEL_CONTENT = 100;
/** The slowest key during a run, as a multiple of the slowest without one; the run takes one of two cores. */
const KEY_IN_RUN = 2;

for (const parts of ['--minify', 'suite']) execFileSync(process.execPath, ['scripts/build/build.mjs', parts]);
const file = path.resolve('out/vscode-bench.json');
rmSync(file, { force: true });
spawnSync(process.execPath, ['--import', 'tsx', 'test/vscode/run-suite.ts'], {
  env: { ...process.env, SYNCLINE_BENCH: file },
  stdio: ['ignore', 'ignore', 'inherit'],
});
const { activation, panel, emptyPanel, key, keyAlone, nKeys, nTyped, nPoints, cancel }: VscodeFigures = JSON.parse(
  readFileSync(file, 'utf8'),
);

const row = (name: string, figure: string, goal: string, ratio: number): void => {
  console.log(`${name.padEnd(44)}  ${figure.padStart(8)}  ${goal.padStart(8)}  ${judge(name, ratio)}`);
};
const ms = (name: string, figure: number, goal: number) =>
  row(name, `${Math.round(figure)} ms`, `${Math.round(goal)} ms`, figure / goal);
const beside = (name: string, figure: number) =>
  console.log(`  ${name.padEnd(42)}  ${`${Math.round(figure)} ms`.padStart(8)}`);

ms('activation', activation, onThisMachine(150));
ms('results panel, opened again', panel, Math.max(onThisMachine(300), emptyPanel + onThisMachine(PANEL_CONTENT)));
beside('an empty panel', emptyPanel);
row(`keys kept while ${nPoints} points come in`, `${nTyped}`, `${nKeys}`, nTyped === nKeys ? 1 : Number.NaN);
ms('the slowest of these keys', key, Math.max(onThisMachine(100), KEY_IN_RUN * keyAlone));
beside('the slowest of as many without a run', keyAlone);
ms('cancelling a run on a busy processor', cancel, onThisMachine(200));
