import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { Network } from '../../../../runtime/api/network.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { degrees, neighbours, rankDiameter } from '../../../conformance/graph-facts.ts';
import { type Row, scheduleOf } from '../../collectives/schedule/schedule-of.ts';
import { withDefaults } from '../with-defaults.ts';
import { topology } from './topology.ts';

const NETWORKS = [
  topology('torus', { dims: [3, 4], bandwidth: [1e9, 4e9] }),
  topology('randomRegular', { nodes: 12, degree: 3 }),
  topology('superpod', { nodes: 4, gpus: 2, networkBandwidth: 5e8, nodesPerUnit: 2 }),
  topology('exponential', { nodes: 9 }),
  topology('dgx', { gpus: 4, planes: 2, striped: false }),
];

const asJson = ({ shape, from, to, bandwidth, latency }: Network) =>
  JSON.stringify({
    ranks: shape.nRanks,
    switches: shape.nSwitches,
    ...(shape.groups && { ranksPerNode: shape.groups.size }),
    links: Array.from(from, (tail, link) => ({
      from: tail,
      to: to[link],
      oneWay: true,
      bandwidth: `${bandwidth[link]} B/s`,
      latency: `${latency[link] * 1e9} ns`,
    })),
  });

const quantities = ({ bandwidth, latency }: Network, link: number) => ({
  bandwidth: `${bandwidth[link]} B/s`,
  latency: `${latency[link] * 1e9} ns`,
});

const asNodeLink = (network: Network) => {
  const { shape, from, to, outStart } = network;
  return JSON.stringify({
    directed: true,
    nodes: Array.from(outStart.subarray(1), (_, id) => ({ id, ...(id >= shape.nRanks && { type: 'switch' }) })),
    edges: Array.from(from, (source, link) => ({ source, target: to[link], ...quantities(network, link) })),
  });
};

const asGraphml = (network: Network) => {
  const { shape, from, to, outStart } = network;
  const data = (key: string, value: string) => `<data key="${key}">${value}</data>`;
  const nodes = Array.from(
    outStart.subarray(1),
    (_, v) => `<node id="n${v}">${v < shape.nRanks ? '' : data('type', 'switch')}</node>`,
  );
  const edges = Array.from(from, (source, link) => {
    const { bandwidth, latency } = quantities(network, link);
    return `<edge source="n${source}" target="n${to[link]}">${data('b', bandwidth)}${data('l', latency)}</edge>`;
  });
  const keys = [
    ['type', 'type'],
    ['b', 'bandwidth'],
    ['l', 'latency'],
  ].map(([id, name]) => `<key id="${id}" attr.name="${name}"/>`);
  return `<graphml>${keys.join('')}<graph edgedefault="directed">${nodes.join('')}${edges.join('')}</graph></graphml>`;
};

const facts = ({ from, to, bandwidth, latency, outStart, outLinks }: Network) => ({
  from,
  to,
  bandwidth,
  latency,
  outStart,
  outLinks,
});

describe('network from a file', () => {
  it('in JSON has the links of the written network, in their order', () => {
    for (const network of NETWORKS) {
      const read = topology('fromFile', { file: asJson(network), bandwidth: 0 });
      assert.deepEqual(facts(read), facts(network));
      if (network.shape.groups) assert.equal(read.shape.groups?.size, network.shape.groups.size);
    }
  });

  it('in node-link JSON and GraphML has the same links', () => {
    for (const network of NETWORKS) {
      for (const write of [asNodeLink, asGraphml]) {
        const read = topology('fromFile', { file: write(network), bandwidth: 0, latency: 0 });
        assert.deepEqual(facts(read), facts(network));
      }
    }
  });

  it('in anynet has the links of the written tree', () => {
    const tree = topology('fatTree', { arity: 3, latency: 2 ** -20 });
    const lines = Array.from({ length: tree.shape.nSwitches }, (_, router) => {
      const peers = neighbours(tree, 9 + router).map((v) => (v < 9 ? `node ${v} 1024` : `router ${v - 9} 1024`));
      return `router ${router} ${peers.join(' ')}`;
    });
    const read = topology('fromFile', { file: lines.join('\n'), cycle: 2 ** -30 });
    const sorted = ({ from, to, latency, bandwidth }: Network) =>
      Array.from(from, (tail, link) => [tail, to[link], latency[link], bandwidth[link]].join(' ')).sort();
    assert.deepEqual(sorted(read), sorted(tree));
  });

  it('uses the bandwidth and latency parameters if the file has none', () => {
    const read = topology('fromFile', {
      file: '{ "ranks": 2, "links": [{ "from": 0, "to": 1 }] }',
      bandwidth: 7,
      latency: 3,
    });
    assert.deepEqual(
      [[...read.bandwidth], [...read.latency]],
      [
        [7, 7],
        [3, 3],
      ],
    );
  });

  it('reads the DGX-1 of the examples: every GPU has six NVLinks of 25 GB/s, and the diameter is two', () => {
    const file = readFileSync('examples/networks/dgx1.json', 'utf8');
    const dgx1 = topology('fromFile', { file, bandwidth: 0 });
    assert.deepEqual([dgx1.shape.nRanks, dgx1.shape.nSwitches, dgx1.shape.nLinks], [8, 0, 48]);
    assert.deepEqual(degrees(dgx1), [6]);
    assert.deepEqual(new Set(dgx1.bandwidth), new Set([25e9]));
    assert.equal(rankDiameter(dgx1), 2);
  });

  it('takes the time that follows from the speeds of each format', () => {
    const ring = builtinCatalog.find('algorithm', 'ring')!;
    for (const [file, nRanks, seconds] of [
      // The slowest link of the ring carries 2 (n - 1) / n of 64 MiB: 25 GB/s over PCIe, 300 GB/s over NVLinks, and 50 and 25 GB/s from the
      // files.
      ['smi.txt', 4, 1.5 / 25e9],
      ['topo.xml', 2, 1 / 300e9],
      ['simai.txt', 4, 1.5 / 50e9],
      ['networkx.json', 4, 1.5 / 25e9],
      // Its GB are GiB.
      ['astra.yml', 8, 1.75 / (25 * 2 ** 30)],
    ] as const) {
      const text = readFileSync(`test/fixtures/networks/${file}`, 'utf8');
      const network = topology('fromFile', { file: text, bandwidth: 25e9, latency: 0 });
      assert.equal(network.shape.nRanks, nRanks, file);
      const { time } = simulateAnalytic(network, ring.build(network, { order: 'auto' } as never), 2 ** 26);
      assert(Math.abs(time / (seconds * 2 ** 26) - 1) < 0.002, `${file}: ${time}`);
    }
  });

  it('uses all of several equal switches, or the first one without `spread`', () => {
    // Two leaves with four ranks each, below four spines: all ranks of one leaf send to the other one.
    const links = [0, 1, 2, 3, 4, 5, 6, 7].map((rank) => ({ from: rank, to: rank < 4 ? 8 : 9 }));
    for (const spine of [10, 11, 12, 13]) links.push({ from: 8, to: spine }, { from: 9, to: spine });
    const file = JSON.stringify({ ranks: 8, switches: 6, links });
    const timeWith = (spread: boolean): number => {
      const network = topology('fromFile', { file, bandwidth: 1e9, latency: 0, spread });
      const schedule = scheduleOf(8, 1, [[0, 1, 2, 3].map((rank): Row => ['copy', 0, rank, rank + 4])]);
      return simulateAnalytic(network, schedule, 1e6).time;
    };
    assert.ok(Math.abs(timeWith(false) / timeWith(true) - 4) < 0.01);
  });

  it('reports parameters that have no effect on the format', () => {
    const { check } = builtinCatalog.find('topology', 'fromFile')!;
    const found = (file: string, given: object) =>
      check!(
        withDefaults(builtinCatalog.find('topology', 'fromFile')!, { file, bandwidth: 1e9, ...given }) as never,
      ).map(({ param, message, hint }) => [param, message, hint]);
    const json = '{ "ranks": 2, "links": [{ "from": 0, "to": 1 }] }';
    assert.deepEqual(found('router 0 node 0 node 1', { latency: 1e-3 }), [
      [
        'latency',
        '`latency` has no effect on anynet text, which specifies it for every link',
        'set `cycle` to the duration of one cycle',
      ],
    ]);
    assert.deepEqual(found(json, { cycle: 1e-6, nvlink: 1e9 }), [
      ['cycle', '`cycle` has no effect on JSON with `ranks` and `links`, which has no cycles', 'remove `cycle`'],
      ['nvlink', '`nvlink` has no effect on JSON with `ranks` and `links`, which has no NVLinks', 'remove `nvlink`'],
    ]);
    assert.deepEqual(found(json, { latency: 1e-6 }), []);
    const full = json.replace('1 }', '1, "bandwidth": "4 GB/s" }');
    const kind = builtinCatalog.find('topology', 'fromFile')!;
    const unused = (file: string): readonly string[] =>
      kind.unused!(withDefaults(kind, { file, bandwidth: 1e9 }), {}).flatMap(({ names }) => names);
    assert.ok(unused(full).includes('bandwidth'));
    assert.ok(!unused(json).includes('bandwidth'));
  });

  it('rejects a network without ranks, a disconnected one, and links without bandwidth', () => {
    const { check } = builtinCatalog.find('topology', 'fromFile')!;
    const found = (file: string, bandwidth = 1e9) =>
      check!({ file, bandwidth, latency: 0, cycle: 1e-9, interfaces: 0, nvlink: 0 } as never).map(
        ({ code, message }) => `${code} ${message}`,
      );
    assert.deepEqual(found('router 0 router 1'), [
      'topology/file a network needs at least one rank, found none in the file',
    ]);
    assert.deepEqual(found('router 0 node 0\nrouter 1 node 1'), [
      'topology/disconnected expected a path between all ranks, found none from rank 0 to rank 1',
    ]);
    assert.deepEqual(found('router 0 node 0\nrouter 0 node 1', 0), [
      'topology/file the file has no bandwidth for the link on line 1',
    ]);
    assert.deepEqual(found('GPU0 X SYS\nGPU1 SYS X', 0), ['topology/file the file has no bandwidth for PCIe']);
    assert.deepEqual(found('{'), [
      'topology/file line 1 of the file: expected a key in quotes, found the end of the file',
    ]);
  });
});
