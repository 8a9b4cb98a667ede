import assert from 'node:assert/strict';
import { pointSchedule } from '../../../../runtime/operations/collective/point-schedule.ts';
import { pointTraffic } from '../../../../runtime/operations/collective/point-traffic.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { resultOf, specOf } from './timed-text.ts';

describe('the schedule of a point', () => {
  for (const size of ['1 kB', '1 MB', '1 GB']) {
    it(`belongs to the candidate that ran, for ${size} on a grid that NCCL can take as one node`, async () => {
      const line = `allreduce ${size} on torus(4, 4, bandwidth: [25 GB/s, 50 GB/s], latency: 1 us) using nccl`;
      const spec = await specOf(line);
      const result = resultOf(spec);
      const point = pointSchedule(builtinCatalog, spec);
      assert(point.ok);
      assert.equal(point.value.algorithm, result.chosen);
      assert.equal(point.value.schedule.nSteps, 2 * (16 - 1));
    });
  }

  it('loads no cable with more bytes than it can carry in the time of the point', async () => {
    const spec = await specOf('sendrecv 1 GB on leafSpine(2, 4, 4, bandwidth: 25 GB/s, planes: 4) using nccl');
    const found = pointTraffic(builtinCatalog, spec);
    assert(found.ok);
    const { traffic, size, time } = found.value;
    const busiest = Math.max(...traffic.load) * size;
    assert(busiest >= 1e9 / 4 && busiest <= 25e9 * time, `found ${busiest} B in ${time} s`);
  });
});
