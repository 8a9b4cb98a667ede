import assert from 'node:assert/strict';
import { createStoredRows } from '../../client/history/stored-rows.ts';
import { newRun, type PastRun } from '../../runtime/host/runs/past-run.ts';

describe('the runs of an earlier version in the editor', () => {
  it('get their settings, but keep their metadata if results are missing', async () => {
    const older = ['whole', 'damaged'].map(
      (id): PastRun => ({
        ...newRun({ source: 'file:///a', file: 'a', experiment: 'e', text: '' }, new Date(0)),
        ...{ id, state: 'done', runs: { done: 2, total: 2 } },
      }),
    );
    const replaced: string[] = [];
    const history = {
      list: async () => older,
      find: async (id: string) => older.find((run) => run.id === id),
      readRecords: async (id: string) => id,
      put: async ({ id }: PastRun) => replaced.push(id),
    };
    const ask = async (records: string) => ({ settings: [], runs: { done: records === 'whole' ? 2 : 1, total: 2 } });
    await new Promise((close) => {
      const platform = { startDescribing: () => ({ ask, close }) };
      void createStoredRows({ history, historyChanged() {} } as never, platform as never)();
    });
    assert.deepEqual(replaced, ['whole']);
  });
});
