/** The time to list 1,000 stored runs, and what recording adds to a quick run. Both are whole commands. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openProjectStore } from '../../runtime/host/runs/project-store.ts';
import { report } from './rows.ts';

const N_REPEATS = 21;
const TEXT = `experiment study {
  train softmaxRegression(digits, batch: 16) with sgd(lr: 0.5) across workers(n) for 100 steps
  vary n = [2, 4]
}
`;

const top = mkdtempSync(path.join(tmpdir(), 'syncline-bench-'));
const [plain, recorded] = ['plain', 'recorded'].map((name) => path.join(top, name));
for (const folder of [plain, recorded]) {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'study.syncline'), TEXT);
}

function timeOf(cwd: string, ...args: string[]): number {
  const start = performance.now();
  execFileSync(process.execPath, [path.resolve('dist/cli.cjs'), ...args], { cwd, stdio: 'ignore' });
  return performance.now() - start;
}

const quickRun = (cwd: string): number => timeOf(cwd, 'run', 'study.syncline', '--quick', '--fresh');
const store = openProjectStore(recorded);
store.create();
quickRun(recorded);
const [run] = store.list();
store.label(run.id, { pinned: true });

function fill(nRuns: number): void {
  for (let i = store.list().length; i < nRuns; i++) {
    const id = `${nRuns}-${i}`;
    const settings = run.settings?.map((one) => (one.path === 'optimizer.lr' ? { ...one, values: [1 / i] } : one));
    copyFileSync(store.fileOf(run.id, 'jsonl'), store.fileOf(id, 'jsonl'));
    store.put({ ...run, id, settings });
  }
}

fill(200);
const pairs = Array.from({ length: N_REPEATS }, () => [quickRun(plain), quickRun(recorded)]);
const [without, withStore] = [0, 1].map((side) => Math.min(...pairs.map((pair) => pair[side])));
report('a recorded quick run', withStore, 'ms', { peers: { 'without recording': without } });
fill(1000);
const listing = Math.min(...Array.from({ length: 3 }, () => timeOf(recorded, 'runs')));
report('table of 1,000 runs', listing, 'ms');
rmSync(top, { recursive: true });
