import { assertClose } from '../../../held-out/project.ts';
import { timeOfLine } from '../../operations/collective/timed-text.ts';

describe('a placed network', () => {
  // Each rank of a pair sends 1 GB. Crossed pairs share the middle cable.
  for (const [groups, time] of [
    ['[[0, 1], [2, 3]]', 1],
    ['[[0, 2], [1, 3]]', 2],
  ] as const) {
    it(`takes ${time} s for the groups ${groups} of a line`, async () => {
      const network = 'placed(line(6, bandwidth: 1 GB/s), [1, 2, 3, 4])';
      assertClose([await timeOfLine(`allreduce 1 GB on ${network} across ${groups} using ring`)], [time]);
    });
  }

  for (const speed of ['0', '10%']) {
    it(`has the same time if a cable gets the speed ${speed} before or after the placement`, async () => {
      const timeOn = (network: string) => timeOfLine(`allreduce 1 GB on ${network} using ring(order: rank)`);
      const ranks = '[0, 1, 2, 8, 9, 10]';
      assertClose(
        [await timeOn(`weakLink(placed(mi300x(2), ${ranks}), 0, 1, ${speed})`)],
        [await timeOn(`placed(weakLink(mi300x(2), 0, 1, ${speed}), ${ranks})`)],
      );
    });
  }
});
