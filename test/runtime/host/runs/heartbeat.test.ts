import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { processNameOf } from '../../../../runtime/host/process/process-name.ts';
import { type Heartbeat, isAlive } from '../../../../runtime/host/runs/heartbeat.ts';
import { rerunOf } from '../../../../runtime/host/runs/past-run.ts';
import { openProjectStore } from '../../../../runtime/host/runs/project-store.ts';
import { createStoreSink } from '../../../../runtime/host/runs/store-sink.ts';
import { inProject, runOf } from '../../../cli/in-project.ts';

const WEEK = 7 * 86_400_000;
const END = { type: 'end', experiment: 'study', nSucceeded: 0, nFailed: 0 } as const;
const PROGRESS = { done: 0, total: 1 };

describe('a run on a system without /proc', () => {
  const own = {
    name: processNameOf(process.pid),
    platform: process.platform,
    startedAt: performance.timeOrigin + WEEK,
  };
  /** Whether it is alive weeks before its last heartbeat, at that time, and weeks later. */
  const verdicts = (changes: Partial<Heartbeat['writer']>): boolean[] =>
    [-5 * WEEK, 0, 5 * WEEK].map((now) => isAlive({ at: 0, writer: { ...own, ...changes } }, now));

  it('lives as long as its process, whatever the clock says', () => {
    assert.deepEqual(verdicts({}), [true, true, true]);
    assert.deepEqual(verdicts({ name: processNameOf(2 ** 30) }), [false, false, false]);
  });

  it('is not kept alive by a later process with the same id', function () {
    // Wine sees the `ps` of Linux, but cannot look up its own processes with it.
    if (process.platform === 'win32' || !existsSync('/bin/ps')) this.skip();
    assert.deepEqual(verdicts({ startedAt: performance.timeOrigin - WEEK }), [false, true, false]);
  });

  it('is judged by its heartbeat on another system', () => {
    assert.deepEqual(verdicts({ name: `other-${own.name}` }), [false, true, false]);
    assert.deepEqual(verdicts({ platform: 'other' }), [false, true, false]);
  });
});

describe('the writer of a stored run', () => {
  function begin(root: string) {
    const clock = { time: 10 * WEEK, now: (): number => clock.time };
    const store = openProjectStore(root, root, clock);
    const run = runOf(root, '');
    store.begin(run, process.pid);
    return { clock, store, run, sink: createStoreSink(store, run.id) };
  }

  it('writes heartbeats and can be cancelled after jumps of the clock', () =>
    inProject(async ({ path }) => {
      const { clock, store, run, sink } = begin(path);
      store.cancel(run.id);
      for (const jump of [-300_000, 500, 5 * WEEK, 500]) {
        clock.time += jump;
        sink.add([], PROGRESS);
        assert.equal(store.heartbeatOf(run.id)?.at, clock.time);
        assert.ok(sink.signal.aborted);
      }
      sink.close();
    }));

  it('stops without a further write if another machine has continued its run', () =>
    inProject(async ({ path }) => {
      const { clock, store, run, sink } = begin(path);
      const continued = rerunOf(run, 'continue', new Date(0));
      assert.deepEqual([run, continued].map(store.hasOtherWriter), [false, true]);
      store.begin(continued, process.pid);
      const files = () =>
        (['json', 'jsonl', 'live'] as const).map((one) => readFileSync(store.fileOf(run.id, one), 'utf8'));
      const before = files();
      clock.time += WEEK;
      sink.add([END], PROGRESS);
      sink.finish([{ ...END }]);
      store.end({ ...run, state: 'cancelled' });
      assert.ok(sink.signal.aborted);
      assert.deepEqual(files(), before);
    }));
});
