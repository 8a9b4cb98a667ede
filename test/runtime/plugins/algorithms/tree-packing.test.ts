import assert from 'node:assert/strict';
import { timeLowerBound } from '../../../../runtime/collectives/bounds/lower-bound.ts';
import { packTrees } from '../../../../runtime/collectives/trees/cables/pack-trees.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { buildNetwork } from '../../../../runtime/networks/build/network-builder.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { sample } from '../../../size.ts';
import { runText } from '../../operations/run-text.ts';
import { topology } from '../topologies/topology.ts';
import { schedule } from './algorithm.ts';
import { B, L, time, timedNetwork } from './timed.ts';

describe('tree packing', () => {
  for (const [kind, values, nTrees, shares] of [
    ['mesh', { dims: [8, 8] }, 16, 9],
    ['mesh', { dims: [4, 4] }, 8, 5],
    ['mesh', { dims: [7] }, 1, 1],
    ['torus', { dims: [8, 8] }, 2, 1],
    ['torus', { dims: [4, 4, 4] }, 3, 1],
    ['ring', { nodes: 8 }, 8, 7],
    ['fullyConnected', { nodes: 8 }, 4, 1],
  ] as const) {
    it(`packs ${nTrees} trees into ${shares} shares of ${kind} ${Object.values(values)}`, () => {
      const packed = packTrees(topology(kind, values), 16);
      assert.deepEqual([packed.trees.length, packed.shares], [nTrees, shares]);
    });
  }

  it('uses at most the given number of shares', () => {
    const packed = packTrees(topology('mesh', { dims: [8, 8] }), 4);
    assert.deepEqual([packed.trees.length, packed.shares], [7, 4]);
  });

  it('reaches 97 % of the bandwidth bound on meshes and tori with default parameters', async () => {
    for (const grid of sample(['mesh(8, 8', 'torus(8, 8'], 2)) {
      const on = `${grid}, bandwidth: 16 GB/s, latency: 150 ns)`;
      const [{ efficiency }] = await runText(`allreduce 64 MiB on ${on} using treePacking`);
      assert(efficiency! > 0.97, `${on}: found ${efficiency}`);
    }
  });

  it('divides small messages into fewer chunks, which is faster', async () => {
    const on = 'on mesh(8, 8, bandwidth: 16 GB/s, latency: 150 ns) using';
    const [[chosen], [fixed]] = [
      await runText(`allreduce 64 KiB ${on} treePacking`),
      await runText(`allreduce 64 KiB ${on} treePacking(chunks: 64)`),
    ];
    assert(chosen.time! < fixed.time! / 2, `found ${chosen.time} and ${fixed.time}`);
  });

  it('has trees of the smallest possible depth', () => {
    const network = topology('torus', { dims: [8, 8] });
    for (const { down } of packTrees(network, 16).trees) {
      const depth = (rank: number): number => (down[rank] < 0 ? 0 : 1 + depth(network.from[down[rank]]));
      assert.equal(Math.max(...Array.from(down.keys(), depth)), 8);
    }
  });

  it('on a line is one pipeline in each direction: S / B (1 + (2 h - 1) / c) + 2 h L with h = 4', () => {
    const network = timedNetwork('mesh', { dims: [9] });
    const [S, c, h] = [2 ** 26, 64, 4];
    const expected = (S / B) * (1 + (2 * h - 1) / c) + 2 * h * L;
    assert(Math.abs(time('treePacking', network, { chunks: c, shares: 16 }, S) / expected - 1) < 1e-9);
  });

  it('approaches the bandwidth bound of a mesh with many chunks', () => {
    const network = timedNetwork('mesh', { dims: [4, 4], latency: 0 });
    const efficiencies = [16, 64, 256, 1024].map(
      (chunks) => timeLowerBound(network, 2 ** 26) / time('treePacking', network, { chunks, shares: 16 }, 2 ** 26),
    );
    efficiencies.slice(1).forEach((efficiency, i) => {
      assert(efficiency > efficiencies[i]);
    });
    assert(efficiencies[3] > 0.99, `found ${efficiencies}`);
  });

  it('puts more trees on fast cables: a square with two fast cables', () => {
    const shape = { nRanks: 4, nSwitches: 0, nLinks: 8 };
    const network = buildNetwork(shape, 0, (link) => {
      for (const [a, b, bandwidth] of [
        [0, 1, 3e9],
        [1, 2, 1e9],
        [2, 3, 3e9],
        [3, 0, 1e9],
      ]) {
        link(a, b, bandwidth, 0);
        link(b, a, bandwidth, 0);
      }
    });
    const { trees, shares } = packTrees(network, 16);
    // The two slow cables connect the fast halves: 2 GB/s in total.
    assert.equal((trees.length * 3e9) / shares, 2e9);
    const { time } = simulateAnalytic(network, schedule('treePacking', network, { chunks: 256, shares: 16 }), 2e9);
    assert(time > 1 && time < 1.05, `found ${time}`);
  });

  it('rejects too many ranks, switches or links', () => {
    const { requires } = builtinCatalog.find('algorithm', 'treePacking')!;
    const found = (nRanks: number, nSwitches: number, nLinks: number) =>
      requires({ nRanks, nSwitches, nLinks }, {})[0]?.message.split(', found ')[1];
    assert.equal(found(512, 0, 16384), undefined);
    assert.equal(found(8, 1, 16), undefined);
    assert.equal(found(513, 0, 2048), '513 ranks');
    assert.equal(found(512, 1537, 8192), '2049 ranks and switches');
    assert.equal(found(512, 0, 20000), '20000 links');
  });

  it('refuses a network whose links do not connect all ranks', () => {
    const shape = { nRanks: 3, nSwitches: 0, nLinks: 3 };
    const oneWay = buildNetwork(shape, 0, (link) => {
      for (let rank = 0; rank < 3; rank++) link(rank, (rank + 1) % 3, B, L);
    });
    assert.throws(
      () => packTrees(oneWay, 4),
      /expected bidirectional links that connect all ranks, found unreachable ranks/,
    );
  });
});
