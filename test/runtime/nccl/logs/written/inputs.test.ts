/** User logs of invented machines, one for each kind of file. */
import assert from 'node:assert/strict';
import { simulateAnalytic } from '../../../../../runtime/engines/analytic.ts';
import { readTextSync } from '../../../../../runtime/host/files/read-text.ts';
import { buildAlgorithm, buildTopology } from '../../../collectives/schedule/built.ts';

const textOf = (name: string): string => readTextSync(`test/fixtures/nccl-logs/${name}`);

/** Number of ranks, and the time of a ring for 256 MiB on the network of the log, in ms. */
function simulated(name: string, given: Readonly<Record<string, unknown>> = {}): readonly [number, number] {
  const network = buildTopology('fromNcclTests', { file: textOf(name), ...given });
  const { time } = simulateAnalytic(network, buildAlgorithm('ring', network), 2 ** 28);
  return [network.shape.nRanks, Number((time * 1e3).toFixed(2))];
}

describe('logs of nccl-tests from various sources', () => {
  const right: Readonly<Record<string, readonly [nRanks: number, milliseconds: number]>> = {
    'prefix-srun-label.txt': [8, 2.2],
    'prefix-mpich-label.txt': [8, 2.2],
    'prefix-kubectl-time.txt': [8, 2.2],
    'prefix-openmpi5-tag.txt': [8, 2.2],
    'powershell-utf16.txt': [8, 2.2],
    'last-device.txt': [72, 2.2],
    'json-g8.json': [8, 2.2],
    'rccl-output.json': [8, 2.2],
    'cputime.txt': [8, 2.2],
    'nccl-right.txt': [8, 2.06],
  };
  for (const [name, expected] of Object.entries(right)) {
    it(`${name}: ${expected[0]} ranks, ${expected[1]} ms`, () => assert.deepEqual(simulated(name), expected));
  }

  it('two-runs.txt: either of the two', () => {
    assert.deepEqual(simulated('two-runs.txt', { run: 1 }), [8, 2.2]);
    assert.deepEqual(simulated('two-runs.txt', { run: 2 }), [8, 8.8]);
  });
});
