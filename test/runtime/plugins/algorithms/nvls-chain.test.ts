import assert from 'node:assert/strict';
import { timeLowerBound } from '../../../../runtime/collectives/bounds/lower-bound.ts';
import { proveAllReduce } from '../../../../runtime/collectives/proof/prove.ts';
import { simulateAnalytic } from '../../../../runtime/engines/analytic.ts';
import { sample } from '../../../size.ts';
import { buildAlgorithm, buildTopology } from '../../collectives/schedule/built.ts';
import { runText } from '../../operations/run-text.ts';

const GB = 1e9;
const S = 2 ** 34;

function timeOn(kind: string, values: Record<string, number>, blocks: number) {
  const network = buildTopology(kind, values);
  const schedule = buildAlgorithm('nvlsChain', network, { blocks });
  assert.equal(proveAllReduce(schedule, network), undefined);
  return { time: simulateAnalytic(network, schedule, S).time, least: timeLowerBound(network, S) };
}

describe('reduction in the switches of a chain of nodes', () => {
  for (const nodes of sample([2, 3, 4], 3)) {
    it(`takes the time of its formula on ${nodes} nodes, whose NICs limit it`, () => {
      const { time } = timeOn('h100', { nodes }, 1024);
      const expected = (2 * (nodes - 1) * S) / (nodes * 8 * 50 * GB);
      assert(time >= expected && time < expected * 1.05, `expected ${expected} s, found ${time} s`);
    });
  }

  it('is faster than the switches alone allow where the NICs have time left, and not than the lower bound', () => {
    const { time, least } = timeOn('h100', { nodes: 2, networkBandwidth: 150 * GB }, 2048);
    assert(Math.abs(least / ((2 * 15 * S) / (16 * (2 * 450 + 150) * GB)) - 1) < 1e-9);
    assert(time > least && time < ((1 + 1 / 16) * S) / (450 * GB), `found ${time} s, at least ${least} s`);
  });
});

describe('`nccl` on nodes with more NICs than it has channels', () => {
  it('uses all NICs, which gains little', async () => {
    const [chosen, given] = await runText(
      'allreduce 1 MiB on gb200(2, gpus: 65) using nccl(algorithm: Tree, protocol: LL, channels: n)',
      'vary n = [0, 64]',
    );
    assert(chosen.time! <= given.time! && chosen.time! > 0.98 * given.time!);
  });
});
