/** The fixed costs of short runs: threads in the editor, the ids of runs on a data file, and compiled losses. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { estimateSeconds } from '../../language/semantics/estimates/estimate-time.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { costOf, costOfNode } from './command-cost.ts';
import { report, reportCost } from './rows.ts';

const ONE_THREAD = ['run', '--jobs', '1'];
/** Allows for noise where two costs should be equal. */
const TOLERANCE = 1.2;

function measureEditorRun(): void {
  const args = ['dist/cli.cjs', 'plan', 'examples/getting-started.syncline'];
  const { plan } = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
  const [experiment] = plan.experiments;
  const estimatedSeconds = estimateSeconds(experiment, builtinCatalog);
  const request = { plan, experiment: experiment.name, asFinished: true, estimatedSeconds };
  const costWith = (jobs: number) => costOfNode(['dist/runner.cjs'], JSON.stringify({ ...request, jobs }));
  // Fills the code cache.
  costWith(1);
  const { seconds } = costWith(1);
  reportCost('Run of getting-started with eight cores', costWith(7), {
    peers: { 'one thread': seconds },
    goal: TOLERANCE * seconds,
  });
}

function measureDataFile(folder: string): void {
  const rowOf = (i: number): string => `${Array.from({ length: 40 }, (_, j) => Math.sin(40 * i + j))},${i % 2}\n`;
  writeFileSync(path.join(folder, 'data.csv'), Array.from({ length: 3950 }, (_, i) => rowOf(i)).join(''));
  const text = `experiment e {
    train logisticRegression(fromCsv("./data.csv"), batch: 4) with sgd(lr) for 1 steps
    vary lr = 0.01 .. 0.2 by 0.01
    repeat 5
  }`;
  reportCost('100 short runs on a data file of 3 MiB', costOf(text, ONE_THREAD, folder));
}

/** Each point has other shapes, and so compiles its own function. */
function measureCompiledPoints(): void {
  const textOf = (nPoints: number): string => `problem p(k: count) {
    state w = normal(1 + k mod 40)
    state v = normal(1 + k div 40)
    loss = sum((w - 1) ^ 2) + sum(v ^ 2)
  }
  experiment e {
    train p(k) with sgd(0.001) for 250 steps
    vary k = 1 .. ${nPoints}
  }`;
  const peers = { '1,000 points': costOf(textOf(1000), ONE_THREAD).megabytes };
  report('2,000 points with compiled losses: memory', costOf(textOf(2000), ONE_THREAD).megabytes, 'MB', { peers });
}

const folder = mkdtempSync(path.join(tmpdir(), 'syncline-bench-'));
try {
  measureEditorRun();
  measureDataFile(folder);
  measureCompiledPoints();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
