import assert from 'node:assert/strict';
import { createPluginCalls } from '../../../../runtime/host/plugins/plugin-calls.ts';
import { endReply, type Reply } from '../../../../runtime/host/plugins/supervised-process.ts';
import { MAX_STOPS } from '../../../../runtime/host/plugins/time-limits.ts';
import { PendingCall } from '../../../../runtime/sdk/validation/pending-call.ts';

const FIRST = { id: 0, ref: { module: 'p', from: '' }, seconds: 60 };
const TIMEOUT = endReply('too long', 'timeout');
const callOf = (nodes: number, fn = 'build') => ({ category: 'topology', kind: 'hub', fn, args: [nodes] }) as const;

describe('the calls of a plugin in checks', () => {
  it('do not repeat an endless loop in a command, and continue with other methods', () => {
    let nRequests = 0;
    const request = (): Reply => (++nRequests > MAX_STOPS ? { op: 'result', value: 7 } : TIMEOUT);
    const { ask } = createPluginCalls({ request, newProcessId: () => 1 }, FIRST);
    for (let i = 0; i < 2 * MAX_STOPS; i++) assert.throws(() => ask(callOf(Math.floor(i / 2))), /too long/);
    assert.throws(() => ask(callOf(99)), /no longer called/);
    assert.equal(ask(callOf(99, 'shape')), 7);
  });

  it('use two processes in an editor, of which the second serves the newest text', async () => {
    const sent: string[] = [];
    const replies: ((reply: Reply) => void)[] = [];
    let nProcesses = 1;
    let nReplies = 0;
    const { ask, noteEdit } = createPluginCalls(
      {
        request(request) {
          sent.push(`${request.id}: ${request.op === 'call' ? request.call.args : request.op}`);
          return new Promise((resolve) => replies.push(resolve));
        },
        newProcessId: () => nProcesses++,
      },
      FIRST,
      { budget: (wait) => wait(0), onPending: () => {}, onReply: () => nReplies++ },
    );
    for (const nodes of [1, 1, 2, 3]) assert.throws(() => ask(callOf(nodes)), PendingCall);
    noteEdit();
    for (const nodes of [1, 4, 5]) assert.throws(() => ask(callOf(nodes)), PendingCall);
    for (const reply of replies) reply(TIMEOUT);
    await Promise.resolve();
    assert.equal(nReplies, 2);
    noteEdit();
    assert.throws(() => ask(callOf(1)), /too long/);
    assert.throws(() => ask(callOf(2)), PendingCall);
    assert.deepEqual(sent, ['0: 1', '1: 2', '1: close', '2: 4', '2: 2']);
  });
});
