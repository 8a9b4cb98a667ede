/** The wait for a slow server is idle time, and only messages count as communication. */
import assert from 'node:assert/strict';
import { assertNear } from '../../bodies/methods/run-file.ts';
import { runLine } from './run-line.ts';

const TEAM = 'computeTime: 1 s, barrier: asynchronous, serverTime: 10 s, gradient: 1 MB';

describe('the queue of a server', () => {
  it('is idle time without a network, wherever the run ends', async () => {
    for (const { metrics } of await runLine(`sgd(0.01) across workers(4, ${TEAM}) for rule steps`, [1, 2, 7, 40])) {
      const steps = Number(metrics.steps);
      // Each update but the last is followed by a gradient.
      const computeTime = (4 + steps - 1) / 4;
      assert.equal(metrics.communicationTime, 0);
      assert.equal(metrics.exposedCommunication, 0);
      assertNear(metrics.idleShare, 1 - computeTime / (1 + 10 * steps), `${steps} steps`);
    }
  });

  it('adds nothing to the time of the messages', async () => {
    const line = `sgd(0.01) across workers(4, ${TEAM}) on four using parameterServer for rule steps`;
    for (const { metrics } of await runLine(line, [10, 41])) {
      // The first uploads queue on the link of the server. Each later message takes 1 ms.
      const milliseconds = 1 + 2 + 3 + 4 + 2 * (Number(metrics.steps) - 1);
      assertNear(metrics.communicationTime, milliseconds / 4000, 'communicationTime', 1e-9);
      assertNear(metrics.exposedCommunication, milliseconds / 4000, 'exposedCommunication', 1e-9);
    }
  });
});
