/** A language server that logs how long it works without a pause (`measure-blocks.cjs`). Needs Linux. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import engineFlags from '../../server/engine-flags.json' with { type: 'json' };
import { type MemoryEditor, startProcessEditor } from '../server/memory-editor.ts';

export function measuredEditor(log: string): Promise<MemoryEditor> {
  writeFileSync(log, '');
  const options = [...engineFlags, '--require', resolve('test/bench/measure-blocks.cjs')];
  return startProcessEditor(options, { SYNCLINE_BLOCKS: log });
}

/** The longest block during `work`, in ms; 0 if all are shorter than 10 ms. */
export async function longestBlock(log: string, work: () => Promise<void>): Promise<number> {
  const from = Date.now();
  await work();
  const blocks = readFileSync(log, 'utf8').split('\n').filter(Boolean);
  const inside = blocks.map((line) => line.split(' ').map(Number)).filter(([end]) => end >= from);
  return Math.max(0, ...inside.map(([, duration]) => duration));
}
