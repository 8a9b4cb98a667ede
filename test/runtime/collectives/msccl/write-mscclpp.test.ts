import assert from 'node:assert/strict';
import type { AlgorithmDescriptor } from '../../../../runtime/api/descriptor.ts';
import type { Network } from '../../../../runtime/api/network.ts';
import type { Schedule } from '../../../../runtime/api/schedule.ts';
import { createStream } from '../../../../runtime/base/random/random-stream.ts';
import { writeMscclpp } from '../../../../runtime/collectives/msccl/write-mscclpp.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { sample } from '../../../size.ts';
import { runPlan } from './run-mscclpp.ts';

const PARAMS = { bandwidth: 300e9, latency: 1e-6, interfaces: 0 };

function networkOf(nodes: number): Network {
  return builtinCatalog.find('topology', 'switched')!.build({ ...PARAMS, nodes } as never);
}

function scheduleOf(algorithm: string, network: Network, values: object = {}): Schedule {
  const kind = builtinCatalog.find('algorithm', algorithm) as AlgorithmDescriptor;
  const defaults = Object.fromEntries(Object.entries(kind.params).map(([name, param]) => [name, param.default]));
  return kind.build(network, { ...defaults, ...values } as never);
}

describe('plans of MSCCL++', () => {
  for (const [algorithm, nodes] of sample(
    [
      ['direct', 4],
      ['ring', 3],
      // Longer than a thread block.
      ['ring', 8],
      ['halvingDoubling', 8],
      ['doubleBinaryTree', 6],
    ] as const,
    2,
  )) {
    it(`add all contributions once with ${algorithm} on ${nodes} GPUs, also while others are still at the run before`, () => {
      const network = networkOf(nodes);
      const written = writeMscclpp(scheduleOf(algorithm, network), network.shape, algorithm);
      assert.ok('text' in written, JSON.stringify(written));
      const stream = createStream(nodes, 0, 'plan');
      runPlan(written.text, 2, (below) => stream.integer(below));
    });
  }

  it('are refused if the kernel has no place for them', () => {
    const refusalOn = (network: Network, algorithm: string) =>
      (writeMscclpp(scheduleOf(algorithm, network), network.shape, '') as { readonly refusal: string }).refusal;
    assert.equal(refusalOn(networkOf(18), 'direct'), 'a GPU sends to at most 16 others, but this schedule needs 17');
    const cluster = builtinCatalog.find('topology', 'superpod')!;
    const defaults = Object.fromEntries(Object.entries(cluster.params).map(([name, param]) => [name, param.default]));
    assert.equal(
      refusalOn(cluster.build({ ...defaults, nodes: 2 } as never), 'ring'),
      'the format only supports the GPUs of one node',
    );
  });
});
