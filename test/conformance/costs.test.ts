/** Compares the documented cost formulas of the algorithms with the engine: 16 GB/s and 150 ns per link. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Network } from '../../runtime/api/network.ts';
import { simulateAnalytic } from '../../runtime/engines/analytic.ts';
import { schedule, type Values } from '../runtime/plugins/algorithms/algorithm.ts';
import { topology } from '../runtime/plugins/topologies/topology.ts';
import { sample } from '../size.ts';

const B = 16e9;
const L = 150e-9;
const link = { bandwidth: B, latency: L };
const sizes = [32 * 2 ** 10, 2 ** 20, 64 * 2 ** 20];

function time(name: string, network: Network, values: Values, S: number): number {
  return simulateAnalytic(network, schedule(name, network, values), S).time;
}

function assertClose(actual: number, expected: number): void {
  assert(Math.abs(actual / expected - 1) < 1e-9, `expected ${expected} s, found ${actual} s`);
}

describe('stated costs', () => {
  for (const [kind, values, n] of [
    ['ring', { nodes: 8 }, 8],
    ['torus', { dims: [4, 4] }, 16],
    ['torus', { dims: [3, 5] }, 15],
    ['mesh', { dims: [8, 8] }, 64],
    ['fullyConnected', { nodes: 8 }, 8],
  ] as const) {
    it(`ring on ${n} ranks of a ${kind}: 2 (n - 1) (L + S / (n B))`, () => {
      const network = topology(kind, { ...values, ...link });
      for (const S of sizes) {
        assertClose(time('ring', network, { order: 'hamiltonian' }, S), 2 * (n - 1) * (L + S / (n * B)));
      }
    });
  }

  for (const k of [3, 4, 8]) {
    it(`ring2d on a ${k} x ${k} torus: 4 (k - 1) L + (k - 1) S / (k B)`, () => {
      const network = topology('torus', { dims: [k, k], ...link });
      for (const S of sizes) assertClose(time('ring2d', network, {}, S), 4 * (k - 1) * L + ((k - 1) * S) / (k * B));
    });
  }

  for (const dims of [
    [4, 6],
    [6, 4],
    [3, 12],
  ]) {
    it(`ring2d on a ${dims.join(' x ')} torus without latency: (c - 1) S / (c B) with the longer side c`, () => {
      const network = topology('torus', { dims, bandwidth: B, latency: 0 });
      const c = Math.max(...dims);
      assertClose(time('ring2d', network, {}, 2 ** 20), ((c - 1) * 2 ** 20) / (c * B));
    });
  }

  it('ring2d with a side of 2 takes twice as long: S / B on 2 x 2 without latency', () => {
    const network = topology('torus', { dims: [2, 2], bandwidth: B, latency: 0 });
    assertClose(time('ring2d', network, {}, 2 ** 20), 2 ** 20 / B);
  });

  for (const [n, p] of [
    [2, 1],
    [8, 3],
    [32, 5],
  ]) {
    it(`halvingDoubling on ${n} fully connected ranks: 2 log2(n) L + 2 (n - 1) S / (n B)`, () => {
      const network = topology('fullyConnected', { nodes: n, ...link });
      for (const S of sizes) {
        assertClose(time('halvingDoubling', network, { fold: false }, S), 2 * p * L + (2 * (n - 1) * S) / (n * B));
      }
    });
  }

  it('halvingDoubling folded onto 8 of 12 ranks: two more steps of L + S / B', () => {
    const network = topology('fullyConnected', { nodes: 12, ...link });
    const S = 2 ** 20;
    const core = 6 * L + (2 * 7 * S) / (8 * B);
    assertClose(time('halvingDoubling', network, { fold: true }, S), core + 2 * (L + S / B));
  });

  for (const n of [4, 5, 7, 8, 12, 16, 31, 64]) {
    it(`doubleBinaryTree on ${n} fully connected ranks: max(L + S / B, 2 p L + (2 p + c - 1) S / (2 c B))`, () => {
      const network = topology('fullyConnected', { nodes: n, ...link });
      const p = Math.ceil(Math.log2(n));
      for (const c of [1, 4, 16, 64]) {
        for (const S of sizes) {
          const formula = Math.max(L + S / B, 2 * p * L + ((2 * p + c - 1) * S) / (2 * c * B));
          assertClose(time('doubleBinaryTree', network, { chunks: c }, S), formula);
        }
      }
    });
  }

  for (const n of [8, 16, 64]) {
    it(`doubleBinaryTree on a switch with ${n} ranks, many chunks: 2.5 S / B for large messages`, () => {
      const S = 64 * 2 ** 20;
      const ratio = time('doubleBinaryTree', topology('switched', { nodes: n, ...link }), { chunks: 256 }, S) / (S / B);
      assert(ratio > 2.45 && ratio < 2.55, `found ${ratio}`);
    });
  }

  for (const [kind, hops] of [
    ['fullyConnected', 1],
    ['switched', 2],
  ] as const) {
    for (const n of [2, 8, 64]) {
      it(`recursiveDoubling on ${kind}(${n}): log2(n) (${hops} L + S / B)`, () => {
        const network = topology(kind, { nodes: n, ...link });
        for (const S of sizes) {
          assertClose(time('recursiveDoubling', network, { fold: false }, S), Math.log2(n) * (hops * L + S / B));
        }
      });
    }

    it(`recursiveDoubling folded onto 8 of 15 ranks on ${kind}: two more steps`, () => {
      const network = topology(kind, { nodes: 15, ...link });
      assertClose(time('recursiveDoubling', network, { fold: true }, 2 ** 20), 5 * (hops * L + 2 ** 20 / B));
    });
  }

  for (const n of [2, 7, 8, 64]) {
    it(`direct on ${n} ranks: 2 (L + S / (n B)) fully connected, 2 (2 L + (n - 1) S / (n B)) on a switch`, () => {
      const complete = topology('fullyConnected', { nodes: n, ...link });
      const single = topology('switched', { nodes: n, ...link });
      for (const S of sizes) {
        assertClose(time('direct', complete, {}, S), 2 * (L + S / (n * B)));
        assertClose(time('direct', single, {}, S), 2 * (2 * L + ((n - 1) * S) / (n * B)));
      }
    });
  }

  for (const n of [2, 7, 64]) {
    it(`ring on a switch with ${n} ranks: 2 (n - 1) (2 L + S / (n B))`, () => {
      const network = topology('switched', { nodes: n, ...link });
      for (const S of sizes) {
        assertClose(time('ring', network, { order: 'hamiltonian' }, S), 2 * (n - 1) * (2 * L + S / (n * B)));
      }
    });
  }

  for (const [kind, values, n, hops] of [
    ['switched', { nodes: 8 }, 8, 2],
    ['switched', { nodes: 64 }, 64, 2],
    ['fatTree', { arity: 4, levels: 2 }, 16, 4],
    ['fatTree', { arity: 8, levels: 2 }, 64, 4],
  ] as const) {
    it(`multitree on ${kind} with ${n} ranks: 2 (${hops} L + (n - 1) S / (n B)), stars in both directions`, () => {
      const network = topology(kind, { ...values, ...link });
      for (const S of sizes) {
        assertClose(time('multitree', network, { rule: 'untilStuck' }, S), 2 * (hops * L + ((n - 1) * S) / (n * B)));
      }
    });
  }

  it('multitree takes n - 1 steps on a power of two of ranks on one switch, 511 for 300', () => {
    const steps = (nodes: number) =>
      schedule('multitree', topology('switched', { nodes }), { rule: 'untilStuck' }).stepsPerPhase;
    assert.deepEqual([2, 16, 64, 300].map(steps), [1, 15, 63, 511]);
  });

  for (const [kind, above] of [
    ['torus', 0.1],
    ['mesh', 0.2],
  ] as const) {
    for (const k of [3, 4, 5, 6, 8, 10, 12]) {
      it(`multitree on a ${k} x ${k} ${kind} at 64 MiB: at most ${100 * above} % above 2 T S / (n B)`, () => {
        const network = topology(kind, { dims: [k, k], ...link });
        const S = 64 * 2 ** 20;
        const T = schedule('multitree', network, { rule: 'untilStuck' }).stepsPerPhase;
        const ratio = time('multitree', network, { rule: 'untilStuck' }, S) / ((2 * T * S) / (k * k * B));
        assert(ratio < 1 + above && ratio > 0.99, `found ${ratio}`);
      });
    }
  }
});

/**
 * Times in ns of ASTRA-sim 2.0: analytical back end with contention, one split, nearly no reduction time, links of 50
 * GiB/s and 500 ns; 1 MiB, 64 MiB and 1 GiB. The ring has the same times on its topologies Ring and FullyConnected.
 */
const ASTRA_SIM = [
  { kind: 'ring', n: 8, alg: 'ring', times: [41189, 2194683, 35009829], within: 0.0011 },
  { kind: 'ring', n: 64, alg: 'ring', times: [101557, 2524222, 39441151], within: 0.0011 },
  { kind: 'fullyConnected', n: 8, alg: 'ring', times: [41189, 2194683, 35009829], within: 0.0011 },
  { kind: 'fullyConnected', n: 64, alg: 'ring', times: [101557, 2524222, 39441151], within: 0.0011 },
  { kind: 'fullyConnected', n: 8, alg: 'halvingDoubling', times: [37183, 2190579, 35004213], within: 0.0002 },
  { kind: 'fullyConnected', n: 64, alg: 'halvingDoubling', times: [44459, 2467042, 39382567], within: 0.0002 },
];

describe('agreement with ASTRA-sim', () => {
  for (const { kind, n, alg, times, within } of ASTRA_SIM) {
    it(`${alg} on ${kind}(${n}) within ${(100 * within).toFixed(2)} %`, () => {
      const network = topology(kind, { nodes: n, bandwidth: 50 * 2 ** 30, latency: 500e-9 });
      times.forEach((ns, i) => {
        const S = [1, 64, 1024][i] * 2 ** 20;
        const ratio = time(alg, network, { order: 'hamiltonian', fold: false }, S) / (ns * 1e-9);
        assert(Math.abs(ratio - 1) < within, `found ${ratio}`);
      });
    });
  }
});

const simulated = readFileSync(new URL('../fixtures/multitree-simulator.csv', import.meta.url), 'utf8')
  .split('\n')
  .filter((row) => row.includes(',multitree_gamma,'));

describe("agreement with the MultiTree authors' simulator on switches", () => {
  for (const row of simulated) {
    const [name, , , size, total, communication] = row.split(',');
    const [first, second] = name.match(/\d+/g)!.map(Number);
    const isBiGraph = name.startsWith('bigraph');
    // Adding up takes no time here; in ASTRA-sim it does, partly hidden behind communication.
    it(`multitree on ${name}, ${size} KiB: between their communication and their total`, () => {
      const network = isBiGraph
        ? topology('biGraph', { nodesPerSwitch: first, switches: second, ...link })
        : topology('fatTree', { arity: first, levels: 2, ...link });
      const ns = time('multitree', network, { rule: 'paper' }, Number(size) * 1024) * 1e9;
      assert(ns >= Number(communication) && ns <= Number(total), `found ${ns} ns`);
    });
  }
});

describe('the best algorithm of the catalog', () => {
  for (const [kind, algorithm, values] of sample(
    [
      ['torus', 'bucket', {}],
      ['mesh', 'treePacking', { chunks: 405, shares: 16 }],
    ] as const,
    2,
  )) {
    it(`${algorithm} on an 8 x 8 ${kind}: 97 % of the bandwidth bound or more at 64 MiB`, () => {
      const network = topology(kind, { dims: [8, 8], ...link });
      const S = 64 * 2 ** 20;
      // Bytes that all ranks send, divided by all links: 256 on the torus, 224 on the mesh.
      const bound = (2 * 63 * S) / (network.shape.nLinks * B);
      assert.equal(network.shape.nLinks, kind === 'torus' ? 256 : 224);
      assert.ok(bound / time(algorithm, network, values, S) >= 0.97);
    });
  }
});
