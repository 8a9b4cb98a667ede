import assert from 'node:assert/strict';
import { Worker } from 'node:worker_threads';
import { createBlockingCalls } from '../../../../runtime/host/plugins/blocking-calls.ts';
import { HANG_LIMIT } from '../../../hang-limit.ts';

describe('blocking calls', () => {
  /** Runs `script` in a thread for each call, with `call`, `answer(call, text)` and `wake()`. */
  const callsOf = (script: string) => {
    const calls = createBlockingCalls<string>();
    const worker = new Worker(
      `const { parentPort, workerData: { port, counter } } = require('node:worker_threads');
       const wake = () => Atomics.notify(counter, 0);
       const answer = (call, answer) => { port.postMessage({ call, answer }); Atomics.add(counter, 0, 1); wake(); };
       parentPort.on('message', (call) => { ${script} });`,
      { eval: true, workerData: calls.sender, transferList: [calls.sender.port] },
    );
    const call = (ms: number): string | undefined => calls.call((number) => worker.postMessage(number), ms);
    return { call, end: () => worker.terminate() };
  };

  it('wait on when they are woken without an answer', async () => {
    const { call, end } = callsOf('wake(); setTimeout(wake, 20); setTimeout(() => answer(call, `answer ${call}`), 60)');
    assert.equal(call(HANG_LIMIT), 'answer 0');
    assert.equal(call(HANG_LIMIT), 'answer 1');
    await end();
  });

  it('give no answer after the time limit, and never that of an earlier call', async () => {
    const { call, end } = callsOf(
      "if (call === 0) return; answer(0, 'late'); setTimeout(() => answer(call, 'in time'), 20)",
    );
    assert.equal(call(100), undefined);
    assert.equal(call(HANG_LIMIT), 'in time');
    await end();
  });
});
