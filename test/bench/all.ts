/**
 * Runs all benchmarks, or the named files: `npm run bench -- [NAME...]`, such as `npm run bench -- commands run`. Exits with 1 after an error or
 * a regression, and with 2 if only the goals in `open-goals.ts` are missed.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { exitCodeOf, type JudgedRow, ONLY_OPEN, ROWS_VARIABLE } from './goals.ts';
import { onThisMachine } from './reference.ts';

const FILES = [
  'language-server.ts',
  'keystrokes.ts',
  'server-start.ts',
  'vscode.ts',
  'commands.ts',
  'sweeps.ts',
  'large.ts',
  'large-schedules.ts',
  'quick-runs.ts',
  'run.ts',
  'bodies.ts',
  'networks.ts',
  'network-steps.ts',
  'torch-model.ts',
  'exported-steps.ts',
  'data-files.ts',
  'bound.ts',
  'searches.ts',
  'best.ts',
];

const named = process.argv.slice(2).map((name) => name.replace(/(\.ts)?$/, '.ts'));
const unknown = named.find((file) => !FILES.includes(file));
if (unknown) throw new Error(`expected one of ${FILES.join(', ')}, found ${unknown}`);

const ROWS = path.resolve('out/bench-rows.jsonl');
mkdirSync(path.dirname(ROWS), { recursive: true });
writeFileSync(ROWS, '');

console.log(`The reference computation takes ${onThisMachine(1).toFixed(2)} times its nominal time.`);
const failed: string[] = [];
for (const file of named.length > 0 ? named : FILES) {
  const [script, start] = [fileURLToPath(new URL(file, import.meta.url)), performance.now()];
  const env = { ...process.env, [ROWS_VARIABLE]: ROWS };
  const { status } = spawnSync(process.execPath, [...process.execArgv, script], { stdio: 'inherit', env });
  console.log(`(${file}: ${Math.round((performance.now() - start) / 1000)} s)\n`);
  if (status !== 0 && status !== ONLY_OPEN) failed.push(file);
}

const rows = readFileSync(ROWS, 'utf8')
  .split('\n')
  .filter(Boolean)
  .map((line): JudgedRow => JSON.parse(line));
const unmet = rows.filter(({ verdict }) => verdict !== 'met');
console.log(`${rows.length - unmet.length} of ${rows.length} goals are met.`);
for (const { name, ratio, verdict } of unmet)
  console.log(`${verdict.padEnd(9)}${name}${ratio ? `: ${ratio.toFixed(2)} times its goal` : ''}`);
if (failed.length > 0) console.log(`Regressions or errors in ${failed.join(', ')}.`);
process.exitCode = failed.length > 0 ? 1 : exitCodeOf(rows.map(({ verdict }) => verdict));
