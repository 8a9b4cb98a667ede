import assert from 'node:assert/strict';
import { proveAllReduce } from '../../../../runtime/collectives/proof/prove.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { sample } from '../../../size.ts';
import { buildAlgorithm, buildTopology } from '../../collectives/schedule/built.ts';

const GB = 1e9;
const S = 2 ** 30;

describe('reduction in the switches of a node, and trees between nodes', () => {
  for (const [nodes, nic, factor] of sample(
    [
      [2, 50, 1],
      [2, 400, 1],
      [4, 50, 2],
      [8, 50, 2],
    ],
    3,
  )) {
    it(`takes the time of its formula on ${nodes} nodes with NICs of ${nic} GB/s`, () => {
      const speeds = { bandwidth: 450 * GB, networkBandwidth: nic * GB, inNetworkReduction: true };
      const network = buildTopology('superpod', { nodes, ...speeds });
      const schedule = buildAlgorithm('nvlsTree', network, { chunks: 256 });
      assert.equal(proveAllReduce(schedule, network), undefined);
      const { time } = simulateAnalytic(network, schedule, S);
      const expected = Math.max((1.125 * S) / (450 * GB), (factor * S) / (8 * nic * GB));
      assert(time >= expected * 0.99 && time < expected * 1.06, `expected ${expected} s, found ${time} s`);
    });
  }
});
