import assert from 'node:assert/strict';
import { runDescription } from '../../client/history/run-label.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import { runRows } from '../../runtime/host/runs/run-rows.ts';

const NOW = new Date(2026, 4, 3, 15);

describe('description of a run in the history', () => {
  it('tells runs of the same minute apart', () => {
    const run = {
      ...{
        id: 'a',
        file: 'a.syncline',
        experiment: 'a',
        source: '',
        text: '',
        state: 'done',
        problem: null,
        pinned: false,
      },
      ...{ seconds: 2, claims: { hold: 1, total: 1 }, runs: { done: 6, total: 6 }, nFailures: 0 },
    } as const;
    const describe = (started: Date) =>
      runDescription(runRows([{ ...run, started: started.toISOString() } as PastRun])[0], NOW);
    assert.equal(describe(new Date(2026, 4, 3, 14, 5, 40)), '1/1 claims hold, 14:05:40, 2 s, a.syncline');
    assert.equal(describe(new Date(2026, 4, 2, 9, 30, 5)), '1/1 claims hold, 2 May 09:30, 2 s, a.syncline');
  });
});
