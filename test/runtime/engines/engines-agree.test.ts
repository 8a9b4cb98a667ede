/**
 * Rules for every engine on random networks and algorithms: no time below the bound, equal times without contention, and the effect of a
 * faster link.
 */

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Network } from '../../../runtime/api/network.ts';
import { timeLowerBound } from '../../../runtime/collectives/bounds/lower-bound.ts';
import { writeSchedule } from '../../../runtime/engines/written-schedule.ts';
import { cases } from '../../size.ts';
import { anyCase, buildAlgorithm, buildTopology } from '../collectives/schedule/built.ts';
import { differenceApart, ENGINES, MAX_BYTES_IN_PACKETS, timeWithoutMeeting } from './all-engines.ts';

const size = fc.constantFrom(1, 32 * 1024, 64 * 1024 ** 2);

describe('any engine', () => {
  for (const [name, timeOf] of Object.entries(ENGINES)) {
    it(`${name} is not faster than the bound`, async () => {
      await fc.assert(
        fc.property(anyCase, size, ({ network, schedule }, bytes) => {
          const size = name.startsWith('packet') ? Math.min(bytes, MAX_BYTES_IN_PACKETS) : bytes;
          const time = timeOf(network, writeSchedule(network, schedule), size, schedule);
          assert.ok(time >= timeLowerBound(network, size) * (1 - 1e-6));
        }),
        { numRuns: cases(25) },
      );
    });
  }

  it('gives the same time if no two messages share a link', async () => {
    let nEqual = 0;
    await fc.assert(
      fc.property(anyCase, size, ({ network, schedule }, bytes) => {
        const written = writeSchedule(network, schedule);
        const expected = network.interfaces > 0 ? undefined : timeWithoutMeeting(network, written, bytes);
        if (expected === undefined || expected === 0) return;
        nEqual++;
        assert.equal(differenceApart(network, schedule, written, bytes, expected), undefined);
      }),
      { numRuns: 400 },
    );
    assert.ok(nEqual >= 20, `compared ${nEqual}`);
  });

  const oneLinkFaster = (network: Network, link: number, factor: number): Network => {
    const bandwidth = network.bandwidth.slice();
    bandwidth[link % bandwidth.length] *= factor;
    return { ...network, bandwidth };
  };

  /**
   * If messages wait for each other, an early one can delay a more important one. So a faster link can make a run slower, by at most a
   * factor of 2 (Graham, Bounds on Multiprocessing Timing Anomalies, 1969).
   */
  it('is hardly slower with one faster link if messages share links', async () => {
    await fc.assert(
      fc.property(
        anyCase,
        size,
        fc.nat(),
        fc.constantFrom(1.1, 2, 10),
        ({ network, schedule }, bytes, link, factor) => {
          if (network.bandwidth.length === 0) return;
          const faster = oneLinkFaster(network, link, factor);
          for (const name of ['analytic', 'analytic by step', 'flow', 'flow with blocking calls']) {
            const before = ENGINES[name](network, writeSchedule(network, schedule), bytes, schedule);
            const after = ENGINES[name](faster, writeSchedule(faster, schedule), bytes, schedule);
            assert.ok(after <= 1.25 * before, `${name}: ${after} s after ${before} s`);
          }
        },
      ),
      { numRuns: 40 },
    );
  });

  it('is not slower with one faster link in a ring, except for rounding with flits', () => {
    for (const bandwidth of [1e9, 16e9, 450e9]) {
      for (const factor of [1.001, 1.1, 1.5, 2, 10]) {
        const network = buildTopology('ring', { nodes: 6, bandwidth, latency: 150e-9 });
        const schedule = buildAlgorithm('ring', network);
        const written = writeSchedule(network, schedule);
        for (const [name, timeOf] of Object.entries(ENGINES)) {
          const before = timeOf(network, written, 4096, schedule);
          const after = timeOf(oneLinkFaster(network, 0, factor), written, 4096, schedule);
          // Flits are sent in whole cycles, the time of one flit on the fastest link, and the delays of every hop are rounded up to cycles.
          const cycle = 16 / bandwidth;
          const rounding = name.includes('flit') ? 0.02 * before + 4 * cycle * schedule.nSteps : 1e-6 * before;
          assert.ok(after <= before + rounding, `${name}: ${after} s after ${before} s`);
        }
      }
    }
  });
});
