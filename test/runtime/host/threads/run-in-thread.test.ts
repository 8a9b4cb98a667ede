import assert from 'node:assert/strict';
import { stat } from 'node:fs/promises';
import { mock } from 'node:test';
import type { Experiment } from '../../../../runtime/api/plan.ts';
import { runInThread } from '../../../../runtime/host/threads/run-in-thread.ts';
import { allReduce, experiment, name, numbersAxis } from '../../operations/sample-experiment.ts';

const subject = (nPoints: number): Experiment => {
  const sizes = Array.from({ length: nPoints }, (_, i) => 1000 + i);
  return experiment({ run: allReduce({ size: name('size') }), axes: [numbersAxis('size', sizes, 'B')] });
};

/** Number of lines that are sent together if a point takes this many ms of a simulated clock. */
async function linesTogether(nPoints: number, ms: number): Promise<number[]> {
  const pieces: string[] = [];
  const runPoint = () => {
    mock.timers.tick(ms);
    return { ok: true, metrics: { time: 1 } } as const;
  };
  const write = (text: string): void => void pieces.push(text);
  for await (const text of runInThread(subject(nPoints), { runPoint, write })) {
    write(text);
    // As if a full pipe delays the thread.
    await stat('.');
  }
  return pieces.map((text) => text.split('\n').length - 1);
}

describe('a run in one thread', () => {
  beforeEach(() => mock.timers.enable({ apis: ['setTimeout'] }));
  afterEach(() => mock.timers.reset());

  it('sends slow points one by one, before the next one starts', async () => {
    assert.deepEqual(await linesTogether(4, 15), [1, 1, 1, 1, 1, 1]);
  });

  it('sends fast points together', async () => {
    const lines = await linesTogether(2000, 0.25);
    assert.equal(
      lines.reduce((a, b) => a + b),
      2002,
    );
    assert.ok(lines.length > 50 && lines.length < 150, `${lines.length} pieces`);
  });
});
