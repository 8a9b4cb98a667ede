import assert from 'node:assert/strict';
import { runInThread } from '../../../../runtime/host/threads/run-in-thread.ts';
import { startInThread } from '../../../../runtime/host/threads/start-in-thread.ts';
import { createPointRunner } from '../../../../runtime/operations/run-point.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { allReduce, experiment, name, numbersAxis } from '../../operations/sample-experiment.ts';

const SIZES = [1, 2, 3, 4, 5, 6];

/** Checks that each record is sent once. Returns the number of runs before the workers started, if they did. */
async function runsBeforeWorkers(msPerRun: number): Promise<number | undefined> {
  const subject = experiment({ run: allReduce({ size: name('size') }), axes: [numbersAxis('size', SIZES, 'B')] });
  const pieces: string[] = [];
  const write = (text: string): void => void pieces.push(text);
  for await (const text of runInThread(subject, { runPoint: createPointRunner(builtinCatalog), write })) write(text);
  const expected = pieces.splice(0).join('');
  let now = 0;
  let nBefore: number | undefined;
  const run = startInThread({
    nRuns: SIZES.length,
    clock: { now: () => now },
    async *inThread(onWrite) {
      for (const [k, line] of expected.split(/(?<=\n)/).entries()) {
        now = k * msPerRun;
        if (k === 1) {
          onWrite(line);
          write(line);
        } else yield line;
      }
    },
    async *onWorkers(finished) {
      nBefore = finished.match(/"summary"/g)?.length;
      yield expected;
    },
  });
  for await (const text of run) write(text);
  assert.equal(pieces.join(''), expected);
  return nBefore;
}

describe('an experiment with a short estimate', () => {
  it('starts no workers if it is short', async () => assert.equal(await runsBeforeWorkers(5), undefined));
  it('starts none shortly before its end', async () => assert.equal(await runsBeforeWorkers(80), undefined));
  it('moves to workers if it is long', async () => assert.equal(await runsBeforeWorkers(200), 2));
});
