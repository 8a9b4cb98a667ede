import assert from 'node:assert/strict';
import type { Network } from '../../../../runtime/api/network.ts';
import { arranged, describeLinks, formsByLinks } from '../../../../runtime/networks/arrange/arrange.ts';
import { buildNetwork } from '../../../../runtime/networks/build/network-builder.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { smallNetworks } from '../../../../runtime/sdk/testing/small-values.ts';
import { buildTopology } from '../../collectives/schedule/built.ts';
import { renumbered } from './renumbered.ts';

const CATALOG = builtinCatalog.kinds.flatMap((kind) =>
  kind.category === 'topology' && !kind.name.startsWith('from') ? smallNetworks([kind], 30, 15) : [],
);

/** The network without what its topology says of it. */
const linksOf = ({ shape, ...network }: Network): Network => ({
  ...network,
  shape: { nRanks: shape.nRanks, nSwitches: shape.nSwitches, nLinks: shape.nLinks },
});

const columns = ({ from, to, bandwidth, latency }: Network) => ({ from, to, bandwidth, latency });

describe('the shape of a network', () => {
  it('follows from its links as the kinds of the catalog state it', () => {
    for (const { label, network } of CATALOG) {
      const { nRanks, complete, grid, groups, oneWay } = network.shape;
      const found = arranged(describeLinks(linksOf(network))).network.shape;
      if (complete && nRanks > 1) assert.equal(found.complete, true, label);
      else if (grid && !grid.complete && nRanks > 3) {
        // A cycle of four ranks is also a grid of 2 x 2, so some networks have several.
        const isPlain = grid.dims.every((side) => side !== 2 && side !== 4);
        assert.equal(found.grid?.wrap, isPlain ? grid.wrap : found.grid?.wrap, label);
        if (isPlain) assert.deepEqual(found.grid?.dims, grid.dims.filter((side) => side > 1).sort(), label);
        else assert(found.grid, label);
      }
      // Small dragonflies are also networks of other families.
      const isClear = groups && groups.size > 1 && groups.size < nRanks && !label.startsWith('dragonfly');
      if (isClear && !label.startsWith('weakLink')) {
        assert.equal(found.groups?.size, groups.size, label);
        assert.equal(found.groups?.rails, groups.rails, label);
      }
      assert.equal(found.oneWay, oneWay, label);
    }
  });

  it('is the same data for any numbers of ranks, switches and links', () => {
    for (const { label, network } of CATALOG) {
      const first = arranged(describeLinks(linksOf(network))).network;
      for (const seed of [1, 2]) {
        const other = arranged(describeLinks(renumbered(linksOf(network), seed))).network;
        assert.deepEqual(other.shape, first.shape, label);
        assert.deepEqual(columns(other), columns(first), label);
      }
    }
  });

  it('is the same data for large kinds and for their cables with other numbers', () => {
    const speed = { bandwidth: 1e9, latency: 1e-6 };
    for (const [kind, values] of [
      ['torus', { dims: [16, 4, 8] }],
      ['mesh', { dims: [12, 5, 3, 2] }],
      ['hypercube', { dimensions: 9 }],
      ['hyperX', { dims: [8, 4], ranksPerSwitch: 8 }],
      ['biGraph', { nodesPerSwitch: 8, switches: 16 }],
      ['dragonfly', { ranksPerRouter: 3, routersPerGroup: 6, globalCables: 3 }],
      ['dragonfly', { ranksPerRouter: 4, routersPerGroup: 4, globalCables: 2, groups: 5 }],
      ['exponential', { nodes: 200 }],
      ['fatTree', { arity: 6, levels: 3, oversubscription: 2 }],
      ['superpod', { nodes: 32, nodesPerUnit: 8, oversubscription: 2, networkBandwidth: 1e8 }],
      ['randomRegular', { nodes: 200, degree: 4 }],
    ] as const) {
      const network = buildTopology(kind, { ...speed, ...values });
      const ofKind = arranged(formsByLinks(network, false)[0]).network;
      const written = arranged(describeLinks(renumbered(linksOf(network), 1))).network;
      assert.deepEqual(written.shape, ofKind.shape, kind);
      assert.deepEqual(columns(written), columns(ofKind), kind);
    }
  });

  it('has every order of the sides of a grid among its forms, and a hypercube for rings of four', () => {
    const formsOf = (dims: readonly number[]) =>
      formsByLinks(buildTopology('torus', { dims, bandwidth: 1e9, latency: 0 }), true).map(({ shape }) =>
        shape.grid?.dims.join(),
      );
    assert.deepEqual(formsOf([5, 3]), ['3,5', '5,3']);
    assert.deepEqual(formsOf([2, 2, 2, 2]), ['4,4', '2,2,2,2']);
    assert.deepEqual(formsOf([8, 8]), ['8,8']);
  });

  it('has the ranks and links of the file at their new places', () => {
    for (const { label, network } of CATALOG) {
      const written = describeLinks(renumbered(linksOf(network), 3));
      const { network: placed, vertices, links } = arranged(written);
      for (let link = 0; link < placed.from.length; link++) {
        const before = links![link];
        assert.equal(written.from[before], vertices![placed.from[link]], label);
        assert.equal(written.to[before], vertices![placed.to[link]], label);
        assert.equal(written.bandwidth[before], placed.bandwidth[link], label);
      }
    }
  });

  it('has the nodes whose ranks are joined faster among themselves', () => {
    const nodesOf = (nRanks: number, nSwitches: number, links: readonly (readonly [number, number, number])[]) => {
      const network = buildNetwork({ nRanks, nSwitches, nLinks: 2 * links.length }, 0, (add) => {
        for (const [a, b, speed] of links) {
          add(a, b, speed, 0);
          add(b, a, speed, 0);
        }
      });
      return arranged(describeLinks(network)).network.shape.groups;
    };
    const ranks = [0, 1, 2, 3, 4, 5, 6, 7];
    // A switch in each node and one between them; ranks 0, 2, 4, 6 are one node.
    const even = ranks.flatMap((rank) => [[rank, 8 + (rank % 2), 300] as const, [rank, 10, 25] as const]);
    assert.deepEqual(nodesOf(8, 3, even), { size: 4 });
    // A NIC per node, at the switch of the node.
    const shared = [...ranks.map((rank) => [rank, 8 + (rank >> 2), 64] as const), [8, 10, 25], [9, 10, 25]] as const;
    assert.deepEqual(nodesOf(8, 3, shared), { size: 4 });
    // Cables between all GPUs of a node, as fast as its NICs: more of them stay inside.
    const mesh = ranks.flatMap((a) => ranks.filter((b) => a < b && a >> 2 === b >> 2).map((b) => [a, b, 25] as const));
    const rails = ranks.map((rank) => [rank, 8 + (rank % 4), 25] as const);
    assert.deepEqual(nodesOf(8, 4, [...mesh, ...rails]), { size: 4, rails: true, mesh: true });
  });
});
