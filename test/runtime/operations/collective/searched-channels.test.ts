/** Explicit channels take different rings and lanes on the NVLinks of a DGX-1V. */
import assert from 'node:assert/strict';
import { assertTime, runOnServers } from './gpu-servers.ts';

/** s of an all-reduce of 1 GB on this number of disjoint rings of single NVLinks. */
const onRings = (count: number): number => (2 * 7) / 8 / (count * 25);

describe('channels on a DGX-1V', () => {
  it('fill as many of its six rings as they can', async () => {
    for (const count of [2, 3, 6, 12])
      await assertTime(`allreduce 1 GB on written using ring(channels: ${count})`, onRings(Math.min(6, count)));
    await assertTime('allreduce 1 GB on server using ring(channels: 6)', onRings(6));
  });

  it('are searched on an imported server whose NVLinks form a grid', async () => {
    await assertTime('allreduce 1 GB on fromFile("./p100.txt") using ring(channels: 4)', onRings(4));
    await assertTime(
      'allreduce 1 GB on placed(fromFile("./p100.txt"), [0, 1, 2, 3]) using ring(channels: 6)',
      1.5 / (3 * 25),
    );
  });

  it('share one ring in the order of the ranks', async () => {
    const { time } = await runOnServers('allreduce 1 GB on server using ring(order: rank, channels: 6)');
    assert.ok(time >= onRings(1) * 0.999);
  });

  it('are an upper limit for `nccl`', async () => {
    const lineWith = (count: number): string =>
      `allreduce 1 GB on written using nccl(algorithm: Ring, channels: ${count})`;
    const { time } = await runOnServers(lineWith(0));
    for (const count of [6, 7]) await assertTime(lineWith(count), time);
    await assertTime(lineWith(2), 3 * time, 0.1);
  });

  it('use both lanes between two placed GPUs', () =>
    assertTime('broadcast 1 GB on placed(written, [0, 3]) using nccl(reach: 1)', 1 / 50, 0.03));
});
