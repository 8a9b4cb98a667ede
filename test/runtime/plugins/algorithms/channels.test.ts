/** Parallel rings and trees use different NICs. */
import assert from 'node:assert/strict';
import type { Network } from '../../../../runtime/api/network.ts';
import { proveAllReduce } from '../../../../runtime/collectives/proof/prove.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { allTransfers } from '../../../conformance/reference-executor.ts';
import { buildAlgorithm, buildTopology } from '../../collectives/schedule/built.ts';

const GB = 1e9;
const pod = (nodes: number, gpus = 8): Network =>
  buildTopology('superpod', { nodes, gpus, bandwidth: 450 * GB, networkBandwidth: 50 * GB });

describe('rings with channels', () => {
  for (const nodes of [2, 3, 4, 5, 8]) {
    it(`take 2 (n - 1) S / (n c B) on ${nodes} nodes, with c NICs of bandwidth B in use`, () => {
      const network = pod(nodes);
      const n = 8 * nodes;
      for (const channels of [1, 2, 4, 8]) {
        const schedule = buildAlgorithm('ring', network, { channels });
        assert.equal(proveAllReduce(schedule, network), undefined);
        const { time } = simulateAnalytic(network, schedule, 2 ** 30);
        const expected = (2 * (n - 1) * 2 ** 30) / (n * channels * 50 * GB);
        assert(Math.abs(time / expected - 1) < 1e-9, `${channels} channels: expected ${expected} s, found ${time} s`);
      }
    });
  }

  it('connect GPUs of different nodes only within a rail', () => {
    for (const nodes of [2, 3, 4, 7]) {
      for (const { src, dst } of allTransfers(buildAlgorithm('ring', pod(nodes), { channels: 8 }))) {
        if (Math.floor(src / 8) !== Math.floor(dst / 8)) assert.equal(src % 8, dst % 8, `${nodes} nodes`);
      }
    }
  });

  it('are twice as fast with 2 channels on a torus, and 4 times with 4 on eight fully connected ranks', () => {
    const timeOf = (network: Network, channels: number) =>
      simulateAnalytic(network, buildAlgorithm('ring', network, { channels }), 2 ** 30).time;
    const torus = buildTopology('torus', { dims: [4, 4], bandwidth: GB });
    assert(Math.abs(timeOf(torus, 1) / timeOf(torus, 2) - 2) < 1e-9);
    const all = buildTopology('fullyConnected', { nodes: 8, bandwidth: GB });
    assert(Math.abs(timeOf(all, 1) / timeOf(all, 4) - 4) < 1e-9);
  });
});

describe('double trees with channels', () => {
  it('send the same number of messages over every NIC', () => {
    const network = pod(4);
    const schedule = buildAlgorithm('doubleBinaryTree', network, { channels: 8, chunks: 2 });
    assert.equal(proveAllReduce(schedule, network), undefined);
    const perNic = new Array<number>(8).fill(0);
    for (const { src, dst } of allTransfers(schedule)) {
      if (Math.floor(src / 8) === Math.floor(dst / 8)) continue;
      perNic[src % 8]++;
    }
    assert.equal(new Set(perNic).size, 1);
  });
});
