/** Trainings of networks against PyTorch, whose losses `reference-networks.py` computes from the same start. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { createExperimentRun } from '../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { sample } from '../size.ts';
import { experimentOf } from './network-runs.ts';

const table = readFileSync('test/fixtures/training/reference-networks.csv', 'utf8').trim();
const [[, , ...steps], ...rows] = Papa.parse<string[]>(table, { comments: '#' }).data;

async function assertLosses(train: string, losses: readonly string[], within: number): Promise<void> {
  const run = createExperimentRun(await experimentOf(train, steps), builtinCatalog);
  for (const [i, theirs] of losses.entries()) {
    const record = run.recordAt(i);
    const ours = record.type === 'failure' ? Number.NaN : record.metrics.loss!;
    assert(Math.abs(ours / Number(theirs) - 1) < within, `after ${steps[i]} steps: expected ${theirs}, found ${ours}`);
  }
}

describe('networks and PyTorch', () => {
  for (const [name, train, ...losses] of sample(rows, 6)) {
    it(`${name}: equal losses`, () => assertLosses(train, losses, 1e-9));
    it(`${name}: nearly equal losses in single precision`, () =>
      assertLosses(train.replace('precision: double', 'precision: single'), losses, 1e-4));
  }
});
