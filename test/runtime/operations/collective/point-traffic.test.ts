import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../../language/analyze.ts';
import type { PointTraffic } from '../../../../runtime/api/point-details.ts';
import { pointAnswer } from '../../../../runtime/operations/point-answer.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';

const analyze = createAnalyzer(builtinCatalog);

async function trafficOf(lines: string, axes: Readonly<Record<string, string | number>> = {}): Promise<PointTraffic> {
  const { planned, issues } = await analyze(`experiment e {\n  ${lines}\n}\n`, 'memory:/e.syncline');
  assert.ok(planned, JSON.stringify(issues));
  const [text] = pointAnswer(planned.plan.experiments[0], { axes, wantsTraffic: true }, builtinCatalog);
  return JSON.parse(text);
}

const most = ({ traffic }: PointTraffic): number => Math.max(...traffic.load);

describe('traffic of a point', () => {
  it('of a ring is 2 (n - 1) / n of the message over each cable, in the time of the run', async () => {
    const found = await trafficOf('allreduce 8 MB on ring(8, bandwidth: 1 GB/s) using ring\n  fidelity analytic');
    assert.equal(found.ends.length, 2 * 8);
    assert.equal(most(found), 14 / 8);
    assert.deepEqual([found.traffic.algorithm, found.engine, found.size], ['ring', 'analytic', 8e6]);
    assert.ok(Math.abs(found.time - 14e-3) < 1e-12, String(found.time));
  });

  it('is that of the algorithm that `best` selected for this size', async () => {
    const lines = `allreduce size on torus(4, 4, bandwidth: 16 GB/s, latency: 1 us) using best
  vary size = [1 KiB, 64 MiB]`;
    const [small, large] = [await trafficOf(lines, { size: 1024 }), await trafficOf(lines, { size: 2 ** 26 })];
    assert.deepEqual([small.algorithm?.kind, large.algorithm?.kind], ['best', 'best']);
    assert.deepEqual(
      [small.traffic.algorithm, large.traffic.algorithm],
      ['recursiveDoubling on 2 x 2 x 2 x 2', 'swing'],
    );
    // As a hypercube, each of the four steps has one link.
    assert(small.time > 4e-6 && small.time < 5e-6);
    assert.deepEqual([small.size, large.size], [1024, 2 ** 26]);
  });

  it('does not exist for a training run without a network', async () => {
    const lines = 'train quadratic(dimension: 4) with sgd(lr: 0.1) for 3 steps';
    await assert.rejects(trafficOf(lines), { message: 'this training has no network' });
  });
});
