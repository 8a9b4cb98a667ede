/** Algorithms in Syncline can send to switches like to ranks, and declared grids equal those of the catalog. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import type { SummaryRecord } from '../../../runtime/api/run.ts';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

const TEXT = `
  algorithm sums {
    chunks 64
    let hub = switchesOf(0)[0]
    for c in 0 ..< 64 {
      step { for r in nodeOf(0) { reduce c from r to hub } }
      step { for r in nodeOf(0) { copy c from hub to r } }
    }
  }
  topology node8 {
    node gpu[8]
    switch nvlink reduces
    for r in 0 ..< 8 { link gpu[r] <-> nvlink (bandwidth: 100 GB/s) }
  }
  topology one { use node8 as server }
  topology byHand {
    node r[4, 4]
    grid 4, 4 wraps
    for i in 0 ..< 4, j in 0 ..< 4 {
      link r[i, j] <-> r[i, (j + 1) mod 4] (bandwidth: 16 GB/s)
      link r[i, j] <-> r[(i + 1) mod 4, j] (bandwidth: 16 GB/s)
    }
  }
  experiment switches { allreduce 1 GB on one using alg vary alg = [inSwitch, wholeSums] }
  experiment grids {
    allreduce 64 MB on net using alg
    vary alg = [bucket, swing, ring2d, ring, hierarchical]
    vary net = [byHand, torus(4, 4, bandwidth: 16 GB/s)]
  }
  algorithm wholeSums {
    chunks 64
    let hub = switchesOf(0)[0]
    for c in 0 ..< 64 {
      step { for r in 0 ..< n { reduce c from r to hub } }
      step { for r in 0 ..< n { copy c from hub to r } }
    }
  }
`;

async function timesOf(name: string): Promise<readonly number[]> {
  const { planned } = await createAnalyzer(builtinCatalog)(TEXT, 'file:///switches.syncline');
  const experiment = planned!.plan.experiments.find((one) => one.name === name)!;
  const records = [...runExperiment(experiment, builtinCatalog)];
  return records.filter((one): one is SummaryRecord => one.type === 'summary').map(({ metrics }) => metrics.time!);
}

describe('algorithms and topologies written in the language', () => {
  it('reduction in a switch takes the time of the built-in algorithm', async () => {
    const [builtin, own] = await timesOf('switches');
    // S / B and one more chunk.
    assert(Math.abs(builtin / (1e9 / 100e9) - (1 + 1 / 64)) < 1e-9);
    assert(Math.abs(own / builtin - 1) < 1e-9);
  });

  it('a declared grid gives the times of the built-in one, for every algorithm on grids', async () => {
    const times = await timesOf('grids');
    assert.equal(times.length, 10);
    for (let i = 0; i < times.length; i += 2) assert(Math.abs(times[i] / times[i + 1] - 1) < 1e-9);
  });
});
