import assert from 'node:assert/strict';
import { assertNear, trainEach } from '../../bodies/methods/run-file.ts';
import { DECLARATIONS, runLine } from './run-line.ts';

const methodOf = (senders: readonly number[], message = 'gradientAt(x)'): string => {
  const sends = senders.map((worker) => `worker == ${worker}`).join(' or ');
  return `optimizer some { x = x - 0.1 * average(${message}, weight: ${sends}) }`;
};

describe('a round in which only some workers send to parameter servers', () => {
  it('has no traffic between the servers', async () => {
    const line = 'some across team on star using parameterServer(rule) for 1 steps';
    const runs = await runLine(line, [1, 2, 4], methodOf([1, 3]));
    // Two senders upload and download 1 GB each. A single server's cable carries both messages.
    assert.deepEqual(
      runs.map(({ metrics }) => [metrics.bytesSent, metrics.wallClock]),
      [5, 3, 3].map((seconds) => [4e9, seconds]),
    );
  });

  // Two servers are on the ranks 0 and 4, three on 0, 2 and 5.
  const SENDERS = [
    [0, 1],
    [0, 4, 5],
    [1, 2, 3, 5, 6, 7],
    [0, 1, 2, 3, 5, 6, 7],
    [0, 1, 2, 3, 4, 5, 6],
  ];
  for (const [network, message] of [
    ['star', 'topK(5%)(gradientAt(x))'],
    ['pod', 'gradientAt(x)'],
  ]) {
    it(`equals separate uploads that start together: ${message} on ${network}`, async () => {
      const line = `train quadratic(40, condition: 10) with some across team on ${network} using rule for 1 steps`;
      const algorithms = [1, 2, 3].flatMap((servers) =>
        [false, true].map((isEager) => `parameterServer(${servers}, eager: ${isEager})`),
      );
      for (const senders of SENDERS) {
        const runs = await trainEach(`${DECLARATIONS}\n${methodOf(senders, message)}`, line, algorithms);
        for (let k = 0; k < runs.length; k += 2) {
          for (const metric of ['bytesSent', 'wallClock']) {
            const [barrier, eager] = [runs[k], runs[k + 1]].map(({ metrics }) => Number(metrics[metric]));
            assertNear(barrier, eager, `${metric} of ${algorithms[k]} with the senders ${senders}`, 1e-9);
          }
        }
      }
    });
  }
});
