/** Servers whose NVSwitches and NICs are listed, against closed forms, built-in machines and the cables of 0.12.0. */
import assert from 'node:assert/strict';
import { assertClose, GPUS, type Rows, range, run, SERVERS } from './tables.ts';

const hierarchical = (network: string, rows: Rows = SERVERS, more = '') =>
  run(`allreduce 1 GB on ${network} using hierarchical ${more}`, rows);

const withSpeed = (cable: string, speed: number): Rows =>
  SERVERS.flatMap((row) => (!row.startsWith(`${cable},`) ? row : speed > 0 ? `${cable},${speed}` : []));

/** Three servers of four GPUs, each with a NIC on its rail. */
const rails = (nSwitches: number, inside: number): string => `topology rails {
  node gpu[12]  switch hub[${3 * nSwitches}]  switch nic[12]  switch rail[4]
  for g in 0 ..< 12 {
    for s in 0 ..< ${nSwitches} { link gpu[g] <-> hub[${nSwitches} * floor(g / 4) + s] (bandwidth: ${inside / nSwitches} Gbps) }
    link gpu[g] <-> nic[g] (bandwidth: 256 Gbps)
    link nic[g] <-> rail[g mod 4] (bandwidth: 200 Gbps)
  }
}`;

describe('listed servers', () => {
  it('stripe messages over their NVSwitches, and no routing moves them to a NIC', async () => {
    // 2 * 3/4 * 1 GB / 300 GB/s + 1/4 GB / 25 GB/s
    assertClose((await hierarchical(GPUS)).ms, 15, 0.01);
    const oneLeaf = range(8).flatMap((gpu) => [`gpu${gpu},nvswitch${gpu >> 2},2400`, `gpu${gpu},leaf0,200`]);
    assertClose((await hierarchical(GPUS, oneLeaf, 'routes spray')).ms, 15, 0.01);
  });

  it('have the times of the built-in machine', async () => {
    for (const [line, nSwitches, inside] of [
      ['allreduce 256 MB on NET using direct', 1, 256],
      ['allreduce 256 MB on NET using nccl(algorithm: Ring)', 6, 2400],
      ['allreduce 256 MB on NET using nccl(algorithm: Tree)', 6, 600],
    ] as const) {
      const builtIn = `superpod(3, gpus: 4, bandwidth: ${inside} Gbps, networkBandwidth: 200 Gbps)`;
      const written = await run(line.replace('NET', 'rails'), [], rails(nSwitches, inside));
      assertClose(written.ms, (await run(line.replace('NET', builtIn))).ms, 0.01);
    }
  });

  it('use both ports if a cable joins two unequal switches', async () => {
    const apart = range(4).flatMap((gpu) => [`gpu${gpu},leaf0,400`, `gpu${gpu},leaf1,300`]);
    const { ms } = await run(`allreduce 256 MB on ${GPUS} using ring(channels: 2)`, [...apart, 'leaf0,leaf1,400']);
    // 2 * 3/4 * 128 MB / 37.5 GB/s
    assertClose(ms, 5.12, 0.01);
  });
});

// In 0.12.0, the leaves are 8 and 9, the NICs 10 to 17, the NVSwitches 18 to 29, and the merged spines 30.
describe('a cable that is named by its numbers in 0.12.0', () => {
  it('is the same cable in `weakLink`, and costs as much as in the table', async () => {
    for (const [from, to, speed, names, rows] of [
      [10, 8, 0.5, 'nic0 and leaf0', withSpeed('nic0,leaf0', 100)],
      [0, 20, 0.1, 'gpu0 and nvswitch2', withSpeed('gpu0,nvswitch2', 40)],
      [7, 29, 0, 'gpu7 and nvswitch11', withSpeed('gpu7,nvswitch11', 0)],
    ] as const) {
      const { ms, notes } = await hierarchical(`weakLink(${GPUS}, ${from}, ${to}, speed: ${speed})`);
      assert.match(notes, new RegExp(`the cable between ${names}\\n`));
      assertClose(ms, (await hierarchical(GPUS, rows)).ms, 0.001);
    }
  });

  it('is the same cable in nested faults and in a part, with the time of 0.12.0', async () => {
    const trunk = `weakLink(${GPUS}, 8, 30, speed: 0.01)`;
    for (const [network, ms] of [
      [trunk, 875],
      [`weakLink(weakLink(${GPUS}, 0, 20, speed: 0), 8, 30, speed: 0.01)`, 875],
      [`linkFault(${trunk}, 9, 30, speed: 0.005)`, 1750],
      [`linkFault(${GPUS}, 17, 9, speed: 0.1)`, 700],
      ['weakLink(part, 8, 30, speed: 0.01)', 875],
    ] as const) {
      const found = await run(
        `allreduce 1 GB on ${network} using ring`,
        SERVERS,
        `topology part { use ${GPUS} as all }`,
      );
      assertClose(found.ms, ms, 0.001);
    }
  });
});
