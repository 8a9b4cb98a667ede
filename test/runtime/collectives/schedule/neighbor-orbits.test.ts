import assert from 'node:assert/strict';
import { simulateAnalytic, simulateWritten } from '../../../../runtime/engines/analytic.ts';
import { reduceToOnePosition } from '../../../../runtime/engines/orbits.ts';
import { buildAlgorithm, buildTopology } from './built.ts';

describe('a ring along a Hamiltonian cycle', () => {
  for (const kind of ['torus', 'mesh']) {
    it(`has the result of all ranks from one rank, unless it uses a link of another speed, on a ${kind}`, () => {
      const network = buildTopology(kind, { dims: [4, 3], bandwidth: 1e9, latency: 1e-6 });
      const schedule = buildAlgorithm('ring', network);
      for (const fast of network.to.keys()) {
        const on = { ...network, bandwidth: network.bandwidth.with(fast, 7e9) };
        const whole = simulateAnalytic(on, schedule, 1e6);
        const reduced = reduceToOnePosition(on, schedule);
        assert.equal(reduced === undefined, whole.linkBusy[fast] > 0);
        if (!reduced) continue;
        const { time, linkBusy } = simulateWritten(reduced.network, reduced.written, 1e6);
        assert.deepEqual([time, reduced.perLink(linkBusy)], [whole.time, whole.linkBusy]);
      }
    });
  }
});
