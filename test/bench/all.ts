/**
 * Runs all benchmarks, or the named files: `npm run bench -- [NAME...]`, such as `npm run bench -- commands run`. Exits with 1 after an error or
 * a regression beyond the noise. Goals that are not reached are only listed. `--figures` measures once what `docs/evidence/speed.md` quotes,
 * and fails only after an error.
 */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type JudgedRow, judgeRepeated, ROWS_VARIABLE } from './goals.ts';
import { onThisMachine } from './reference.ts';

const FILES = [
  'language-server.ts',
  'keystrokes.ts',
  'random-edits.ts',
  'authoring.ts',
  'added-tests.ts',
  'server-start.ts',
  'large-projects.ts',
  'open-file.ts',
  'vscode.ts',
  'commands.ts',
  'sweeps.ts',
  'large.ts',
  'large-schedules.ts',
  'quick-runs.ts',
  'run.ts',
  'watching.ts',
  'seed-curves.ts',
  'clock-cost.ts',
  'studies.ts',
  'stored-runs.ts',
  'bodies.ts',
  'written-algorithms.ts',
  'networks.ts',
  'network-steps.ts',
  'torch-model.ts',
  'torch-processes.ts',
  'device-vectors.ts',
  'exported-steps.ts',
  'data-files.ts',
  'linear-problems.ts',
  'engines.ts',
  'bound.ts',
  'searches.ts',
  'estimates.ts',
  'best.ts',
];

/** The files that `docs/evidence/speed.md` quotes, with their arguments. */
const FIGURES: Readonly<Record<string, readonly string[]>> = {
  'commands.ts': [],
  'sweeps.ts': [],
  'stored-runs.ts': [],
  'large-schedules.ts': [],
  'written-algorithms.ts': [],
  'engines.ts': [],
  'studies.ts': [],
  'seed-curves.ts': [],
  'clock-cost.ts': ['unequal clients|idle worker'],
  'bodies.ts': [],
  'linear-problems.ts': [],
  'data-files.ts': [],
  'torch-model.ts': [],
  'torch-processes.ts': [],
  'device-vectors.ts': [],
  'server-start.ts': [],
  'keystrokes.ts': [],
  'open-file.ts': [],
  'large-projects.ts': [],
  'vscode.ts': [],
  'estimates.ts': ['--examples'],
};

const { values, positionals } = parseArgs({ options: { figures: { type: 'boolean' } }, allowPositionals: true });
const named = positionals.map((name) => name.replace(/(\.ts)?$/, '.ts'));
const unknown = named.find((file) => !FILES.includes(file));
if (unknown) throw new Error(`expected one of ${FILES.join(', ')}, found ${unknown}`);

const ROWS = path.resolve('out/bench-rows.jsonl');
mkdirSync(path.dirname(ROWS), { recursive: true });

console.log(`The reference computation takes ${onThisMachine(1).toFixed(2)} times its nominal time.`);
const failed: string[] = [];

function measure(file: string): readonly JudgedRow[] {
  writeFileSync(ROWS, '');
  const script = fileURLToPath(new URL(file, import.meta.url));
  const start = performance.now();
  const env = { ...process.env, [ROWS_VARIABLE]: ROWS };
  const args = (values.figures && FIGURES[file]) || [];
  const { status } = spawnSync(process.execPath, [...process.execArgv, script, ...args], { stdio: 'inherit', env });
  console.log(`(${file}: ${Math.round((performance.now() - start) / 1000)} s)\n`);
  if (status !== 0) failed.push(file);
  return readFileSync(ROWS, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

/** A single measurement cannot tell a regression from noise. */
const isRegression = ({ verdict }: JudgedRow): boolean => !values.figures && verdict === 'MISSED';

const allFiles = values.figures ? Object.keys(FIGURES) : FILES;
const rows = (named.length > 0 ? named : allFiles).flatMap((file) => {
  const first = measure(file);
  if (failed.includes(file) || !first.some(isRegression)) return first;
  console.log(`${file} may have a regression; it runs twice more to measure the noise.`);
  const runs = [first, measure(file), measure(file)];
  return first.map((row, i) =>
    isRegression(row)
      ? judgeRepeated(
          row.name,
          runs.map((run) => run[i]?.ratio ?? Number.NaN),
        )
      : row,
  );
});
writeFileSync(ROWS, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
const unmet = rows.filter(({ verdict }) => verdict !== 'met');
console.log(`${rows.length - unmet.length} of ${rows.length} goals are met.`);
for (const { name, ratio, verdict } of unmet)
  console.log(`${verdict.padEnd(9)}${name}${ratio ? `: ${ratio.toFixed(2)} times its goal` : ''}`);
if (failed.length > 0) console.log(`Errors in ${failed.join(', ')}.`);
process.exitCode = failed.length > 0 || rows.some(isRegression) ? 1 : 0;
