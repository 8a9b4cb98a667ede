/** Compares the packet engine with formulas, and with the analytic engine on runs without contention. */

import assert from 'node:assert/strict';
import type { Network } from '../../../../runtime/api/network.ts';
import type { Schedule } from '../../../../runtime/api/schedule.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { PACKET_DEFAULTS, type PacketOptions } from '../../../../runtime/engines/packet/options.ts';
import { simulatePacket } from '../../../../runtime/engines/packet/simulate-packet.ts';
import { writeSchedule } from '../../../../runtime/engines/written-schedule.ts';
import { buildNetwork } from '../../../../runtime/networks/build/network-builder.ts';
import { sample } from '../../../size.ts';
import { buildAlgorithm, buildTopology } from '../../collectives/schedule/built.ts';

const link = { bandwidth: 16e9, latency: 150e-9 };
const KiB = 1024;

function run(network: Network, algorithm: string, size: number, options: Partial<PacketOptions> = {}) {
  const schedule = buildAlgorithm(algorithm, network);
  return simulatePacket(network, schedule, writeSchedule(network, schedule), size, options);
}

/** Cycles of 1 ns. */
const cycles = (seconds: number): number => Math.round(seconds * 1e9);

/** Sets all delays to zero that the other engines do not have. */
const FREE: Partial<PacketOptions> = {
  headFlits: 0,
  routerDelay: 0,
  creditDelay: 0,
  interfaceDelay: 0,
  lookupDelay: 0,
  injectDelay: 0,
  aggregation: 1e18,
};

describe('packet engine, closed forms', () => {
  for (const k of [4, 8]) {
    for (const size of sample([32 * KiB, 256 * KiB, 2048 * KiB], 2)) {
      it(`ring on a ${k} x ${k} torus, ${size / KiB} KiB: n - 1 steps of each half and one lookup between them`, () => {
        const n = k * k;
        const chunk = size / n;
        const serial = 17 * Math.ceil(chunk / 256);
        const step = serial + 150 + 3 + 3 + 2 + 4;
        const add = 16 * Math.ceil(chunk / 2048) + 1;
        const { time, aggregation } = run(buildTopology('torus', { dims: [k, k], ...link }), 'ring', size);
        assert.equal(cycles(time), (n - 1) * (2 * step + add) + 1);
        assert.equal(cycles(aggregation), (n - 1) * (add - 1));
      });
    }
  }

  it('a message of 256 B has 16 flits, and one head per packet or per message', () => {
    const network = buildTopology('torus', { dims: [4, 4], ...link });
    const flits = (flowControl: 'packet' | 'message') =>
      run(network, 'ring', 256 * KiB, { flowControl }).linkFlits.reduce((a, b) => a + b, 0);
    assert.equal(flits('packet'), 480 * 17 * 64);
    assert.equal(flits('message'), 480 * (16 * 64 + 1));
  });

  it('a link with a buffer for one packet waits for credits: one packet per round trip', () => {
    const network = buildTopology('ring', { nodes: 2, ...link });
    // One packet at a time: its 17 flits, to the other end and back.
    const { time } = run(network, 'ring', 512 * KiB, { ...FREE, headFlits: 1, buffer: 17 * 16, channels: 1 });
    const nPackets = 1024;
    assert(cycles(time) > 2 * nPackets * 300 && cycles(time) < 2 * nPackets * 320, `found ${cycles(time)} cycles`);
  });

  it('with an interface per link, a message waits only for the earlier messages on its own link', () => {
    const network = buildTopology('fullyConnected', { nodes: 3, ...link, interfaces: 0 });
    const chunk = 64 * KiB;
    for (const source of [0, 1, 2]) {
      for (const shift of [1, 2]) {
        // Three chunks go to one neighbor in three messages, and to the other in one.
        const emit: Schedule['emit'] = (_, out) => {
          for (const part of [0, 1, 2]) out.copy(part, source, (source + shift) % 3);
          out.copy(0, source, (source + 3 - shift) % 3, 3);
        };
        const schedule = { nRanks: 3, nChunks: 3, nSteps: 1, stepsPerPhase: 1, emit };
        const options = { ...FREE, scheduling: 'eager' } as const;
        const { time } = simulatePacket(network, schedule, writeSchedule(network, schedule), 3 * chunk, options);
        assert.equal(cycles(time), cycles((3 * chunk) / link.bandwidth + link.latency), `${source}, ${shift}`);
      }
    }
  });

  it('an interface without a queue sends its next message later', () => {
    const network = buildTopology('torus', { dims: [4, 4], ...link, interfaces: 1 });
    const slow = run(network, 'multitree', 256 * KiB, { queue: 0, injection: 0 });
    const fast = run(network, 'multitree', 256 * KiB);
    assert(slow.time > fast.time);
  });
});

describe('packet engine compared with the analytic engine', () => {
  for (const [kind, values, algorithm] of [
    ['ring', { nodes: 8 }, 'ring'],
    ['torus', { dims: [4, 4] }, 'ring'],
    ['torus', { dims: [4, 4] }, 'ring2d'],
    ['fullyConnected', { nodes: 8 }, 'direct'],
    ['fullyConnected', { nodes: 8 }, 'halvingDoubling'],
    ['switched', { nodes: 8 }, 'ring'],
    ['fatTree', { arity: 4 }, 'multitree'],
  ] as const) {
    it(`takes the same time for ${algorithm} on ${kind} without contention, if heads and delays are zero`, () => {
      const network = buildTopology(kind, { ...values, ...link });
      for (const size of [64 * KiB, 1024 * KiB]) {
        const { time: analytic } = simulateAnalytic(network, buildAlgorithm(algorithm, network), size);
        const { time } = run(network, algorithm, size, FREE);
        assert(Math.abs(time / analytic - 1) < 1e-5, `expected ${analytic} s, found ${time} s`);
        assert(run(network, algorithm, size).time > analytic);
      }
    });
  }

  for (const flowControl of ['packet', 'message'] as const) {
    it(`takes the time of a slow link before a fast one, also for short packets (flow control by ${flowControl})`, () => {
      const network = buildNetwork({ nRanks: 2, nSwitches: 1, nLinks: 4 }, 0, (link) => {
        for (const rank of [0, 1]) {
          link(rank, 2, 1e9, 0);
          link(2, rank, 25e9, 0);
        }
      });
      // Half of the bytes in each of two steps: less than one payload, exactly one, and several with a rest.
      for (const size of [2, 100, 512, 700, 2600]) {
        for (const trains of [true, false]) {
          const schedule = buildAlgorithm('ring', network);
          const options = { ...FREE, flit: 1, flowControl };
          const { time } = simulatePacket(network, schedule, writeSchedule(network, schedule), size, options, {
            trains,
          });
          assert.equal(cycles(time), size);
        }
      }
    });
  }

  it('needs 1/16 more time with heads for packets, and 1/1024 with one head for 64 payloads', () => {
    const network = buildTopology('ring', { nodes: 16, ...link, latency: 0 });
    const time = (options: Partial<PacketOptions>) => run(network, 'ring', 256 * KiB, { ...FREE, ...options }).time;
    const bare = time({});
    assert(Math.abs(time({ headFlits: 1 }) / bare - (1 + 1 / 16)) < 1e-4);
    assert(Math.abs(time({ headFlits: 1, flowControl: 'message' }) / bare - (1 + 1 / 1024)) < 1e-4);
  });

  it('has the parameters of the MultiTree paper as defaults', () => {
    const { payload, flit, headFlits, channels } = PACKET_DEFAULTS;
    assert.deepEqual([payload, flit, headFlits, channels], [256, 16, 1, 4]);
  });
});
