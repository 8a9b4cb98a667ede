/**
 * Runs the benchmarks and prints a table: `node --import tsx test/bench/run.ts [PART OF A NAME]`. Every case has a
 * separate process with several runs, so that its peak memory is separate; it includes Node.
 *
 * The benchmarks are bundled, like the product. A TypeScript loader transfers buffers between threads, and after the first transfer, V8
 * checks at every access to a typed array whether its buffer was transferred. This makes loops up to twice as slow.
 */
import { spawnSync } from 'node:child_process';
import { buildSync } from 'esbuild';
import { CASES, type Case } from './cases.ts';
import { judge } from './goals.ts';
import type { Measured } from './measure.ts';
import { onThisMachine } from './reference.ts';

const BUNDLE = 'out/bench.cjs';

const [part = ''] = process.argv.slice(2);
buildSync({
  entryPoints: ['test/bench/measure.ts'],
  outfile: BUNDLE,
  bundle: true,
  platform: 'node',
  mainFields: ['module', 'main'],
  format: 'cjs',
  target: 'node20',
  // Its threads start from a file of the package. Others, such as Langium, cannot be required.
  external: ['piscina'],
  logLevel: 'warning',
  logOverride: { 'empty-import-meta': 'silent' },
});
main();

function main(): void {
  console.log(row(['case', 'first run', 'median', 'peak memory', 'goal', '', 'others']));
  let previous = 0;
  for (const [i, { name, goal: stated, timesPrevious, peerSeconds, work, others }] of CASES.entries()) {
    const isBaseline = CASES[i + 1]?.timesPrevious !== undefined && CASES[i + 1].name.includes(part);
    if (!name.includes(part) && !isBaseline) continue;
    const { first, median, peak, figure } = measureApart(i);
    const time = timesPrevious ? timesPrevious * previous : (peerSeconds?.() ?? (stated && onThisMachine(stated.time)));
    const goal: Case['goal'] = time === undefined ? undefined : { ...stated, time };
    previous = median;
    const ratio =
      goal && Math.max(median / goal.time, peak / (goal.memory ?? Infinity), (goal.efficiency ?? 0) / figure);
    const limits = goal && [seconds(goal.time), ...(goal.memory ? [megabytes(goal.memory)] : [])].join(', ');
    const reached =
      goal?.efficiency === undefined ? undefined : `${percent(figure)} of the bound, goal ${percent(goal.efficiency)}`;
    const verdict = goal || peerSeconds ? judge(name, ratio) : '';
    const rate = work ? `${(work.count / median / 1e6).toFixed(2)} M ${work.unit}/s` : '';
    const beside = [reached ?? rate, others].filter(Boolean).join('; ');
    console.log(row([name, seconds(first), seconds(median), megabytes(peak), limits ?? '', verdict, beside]));
  }
}

function measureApart(index: number): Measured {
  const child = spawnSync(process.execPath, [BUNDLE, String(index)], { encoding: 'utf8' });
  if (child.status !== 0) throw new Error(`expected case ${index} to end well, found: ${child.stderr}`);
  return JSON.parse(child.stdout) as Measured;
}

function row(cells: readonly string[]): string {
  const widths = [42, 10, 10, 12, 15, 6, 0];
  return cells
    .map((cell, i) => (i === 0 ? cell.padEnd(widths[i]) : cell.padStart(widths[i])))
    .join('  ')
    .trimEnd();
}

function seconds(value: number): string {
  return `${value.toFixed(3)} s`;
}

function percent(share: number): string {
  return `${(100 * share).toFixed(1)} %`;
}

function megabytes(value: number): string {
  return `${value.toFixed(0)} MB`;
}
