/** The processor time of studies with ten seeds, against version 0.6.0, in which only the first seed stored a curve. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { judge } from './goals.ts';
import { releasedBuild } from './released-build.ts';

const GOAL = 1.3;
const N_REPEATS = 5;
const STUDIES = {
  'softmax regression': 'softmaxRegression(digits, batch: 16) with sgd(lr) for 300 steps',
  'timed workers':
    'logisticRegression(blobs, batch: 8) with sgd(lr) across workers(8, computeTime: exponential(1 s)) for 500 steps',
};

const folder = mkdtempSync(path.join(tmpdir(), 'seed-curves-'));
const [file, reporter] = ['study.syncline', 'report-time.cjs'].map((name) => path.join(folder, name));
writeFileSync(
  reporter,
  "if (require('node:worker_threads').isMainThread) process.on('exit', () => require('node:fs').appendFileSync(process.env.TIMES, `${process.cpuUsage().user / 1e6}\\n`));",
);

/** s, of the command and its runner. */
function timeOf(dist: string): number {
  const times = path.join(folder, 'times');
  writeFileSync(times, '');
  const env = {
    ...process.env,
    SYNCLINE_CACHE: 'off',
    TIMES: times,
    NODE_OPTIONS: `--require ${JSON.stringify(reporter)}`,
  };
  execFileSync(process.execPath, [path.join(dist, 'cli.cjs'), 'run', file], { env, stdio: 'ignore' });
  return readFileSync(times, 'utf8')
    .split('\n')
    .reduce((sum, line) => sum + Number(line), 0);
}

const released = releasedBuild('00fb7dca');
for (const [study, line] of released ? Object.entries(STUDIES) : []) {
  const name = `curves of ten seeds, ${study}`;
  writeFileSync(file, `experiment e { train ${line} vary lr = [0.1, 1] repeat 10 }`);
  const pairs = Array.from({ length: N_REPEATS }, () => ({
    before: timeOf(String(released)),
    now: timeOf(path.resolve('dist')),
  }));
  const before = Math.min(...pairs.map((pair) => pair.before));
  const ratio = Math.min(...pairs.map((pair) => pair.now)) / before;
  console.log(`${name}: ${ratio.toFixed(2)} times ${before.toFixed(2)} s, goal ${GOAL}: ${judge(name, ratio / GOAL)}`);
}
rmSync(folder, { recursive: true });
