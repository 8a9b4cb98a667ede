import assert from 'node:assert/strict';
import type { TopologyDescriptor } from '../../../../runtime/api/descriptor.ts';
import { describeLinks } from '../../../../runtime/networks/arrange/arrange.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';

const kindOf = (name: string) =>
  builtinCatalog.kinds.find((kind) => kind.category === 'topology' && kind.name === name) as TopologyDescriptor;

/** With the defaults of all parameters besides the number of nodes. */
function machine(name: string, nodes: number) {
  const { params, build } = kindOf(name);
  const usual = Object.fromEntries(Object.entries(params).map(([param, { default: value }]) => [param, value]));
  return build({ ...usual, nodes });
}

describe('machines by name', () => {
  it('have the published speeds', () => {
    const speeds = (name: string) => [...new Set(machine(name, 2).bandwidth)].sort((a, b) => b - a);
    assert.deepEqual(speeds('a100'), [300e9, 25e9]);
    assert.deepEqual(speeds('h100'), [450e9, 50e9]);
    assert.deepEqual(speeds('gb200'), [900e9, 50e9]);
    assert.deepEqual(speeds('mi300x'), [64e9, 50e9]);
  });

  it('are the same as a superpod with these speeds, apart from the spines between rails', () => {
    const pod = kindOf('superpod');
    const usual = Object.fromEntries(Object.entries(pod.params).map(([param, { default: value }]) => [param, value]));
    const speeds = { bandwidth: 300e9, latency: 500e-9, networkBandwidth: 25e9, networkLatency: 2e-6 };
    const { fallbackPaths, ...cables } = machine('a100', 4);
    assert.equal(fallbackPaths?.kind, 'spines');
    assert.deepEqual(cables, pod.build({ ...usual, ...speeds, nodes: 4 }));
  });

  it('reduce in the switches of nodes, not in those between nodes', () => {
    assert.equal(machine('h100', 1).shape.reduces, true);
    assert.deepEqual([...machine('h100', 2).reducers!], [1, 1, 0, 0, 0, 0, 0, 0, 0, 0]);
  });

  it('say of their nodes what the links say', () => {
    for (const name of ['a100', 'mi300x']) {
      const network = machine(name, 2);
      const { nRanks, nSwitches, nLinks, groups } = network.shape;
      assert.deepEqual(describeLinks({ ...network, shape: { nRanks, nSwitches, nLinks } }).shape.groups, groups, name);
    }
  });
});
