/** Slow runs on workstations and on Ethernet, whose lines and rates tell causes apart. */
import assert from 'node:assert/strict';
import { diagnoseText } from './diagnose-text.ts';

/** Two ranks that reach `rate` GB/s after `latency` us. */
async function measured(
  gpu: string,
  nHosts: number,
  rate: number,
  latency: number,
  lines: readonly string[],
  command = '',
) {
  const devices = [0, 1].map((i) => `# Rank ${i} on h${i % nHosts} device ${nHosts > 1 ? 0 : i} [0x17] NVIDIA ${gpu}`);
  const rows = [3, 9, 15, 21, 24, 27, 30].map((power) => {
    const time = latency + 2 ** power / rate / 1e3;
    const reached = (2 ** power / time / 1e3).toFixed(2);
    return `${2 ** power} ${2 ** power / 4} float sum -1${` ${time.toFixed(1)} ${reached} ${reached} 0`.repeat(2)}`;
  });
  const head = '# size count type redop root time algbw busbw #wrong time algbw busbw #wrong';
  const log = [command, ...devices, ...lines.map((line) => `h0:1:2 [0] NCCL INFO ${line}`), head, ...rows];
  return (await diagnoseText(log.join('\n')))[0].diagnosis.suspects;
}

const A100 = 'A100-SXM4-80GB';

describe('the cause of a slow run', () => {
  it('may be a narrow slot in a workstation, and is one if the topology of NCCL has it', async () => {
    const causesWith = async (...lines: string[]) =>
      (await measured('GeForce RTX 4090', 1, 2.6, 10, ['Channel 00 : 0[0] -> 1[1] via SHM', ...lines])).map(
        ({ cause }) => cause,
      );
    assert.deepEqual((await causesWith()).slice(0, 2), ['throughProcessors', 'slowGpu']);
    assert.equal((await causesWith('+ PCI[24.0] - GPU/1000 (0)', '+ PCI[3.0] - GPU/2000 (1)'))[0], 'slowGpu');
  });

  it('is the slot of a NIC only if it is slower than the port', async () => {
    const titleWith = async (slot: string) =>
      (await measured(A100, 2, 6, 20, [`+ PCI[${slot}] - NIC/1`, '+ NET[25.0] - NET/0']))[0].title;
    assert.match(await titleWith('6.0'), /slower than its port/);
    assert.doesNotMatch(await titleWith('24.0'), /slower than its port/);
  });

  it('is the distance of a NIC if NCCL says so', async () => {
    const [{ title }] = await measured(A100, 2, 6, 20, ['GPU Direct RDMA Disabled for GPU 1 / HCA 0 (distance 7 > 4)']);
    assert.match(title, /^the NICs are too far from the GPUs/);
  });

  it('is the distance of some NICs if only some channels receive directly', async () => {
    const channel = (way: string, end: string): string => `Channel 00/0 : 1[0] -> 0[0] [${way}] via NET/IB/0${end}`;
    const titleWith = async (way: string) =>
      (await measured(A100, 2, 6, 20, [channel('receive', '/GDRDMA'), channel(way, '')]))[0].title;
    assert.match(await titleWith('receive'), /some GPUs too far/);
    assert.doesNotMatch(await titleWith('send'), /no GPUDirect/);
  });

  it('may be a variable that only the first host gets', async () => {
    const causesWith = async (option: string) =>
      (await measured(A100, 2, 6, 20, [], `NCCL_NET_GDR_LEVEL=SYS mpirun -H h0,h1 ${option} all_reduce_perf`)).map(
        ({ cause }) => cause,
      );
    assert((await causesWith('')).slice(0, 2).includes('localVariables'));
    assert(!(await causesWith('-x NCCL_NET_GDR_LEVEL')).includes('localVariables'));
  });

  it('is a throttled NIC on two DGX Spark that reach 13 Gbps a link', async () => {
    assert.match((await measured('GB10', 2, 2.9, 20, []))[0].title, /of a DGX Spark is throttled/);
  });

  it('is not TCP if small messages are faster than it can be', async () => {
    const causesAt = async (latency: number) =>
      (await measured(A100, 2, 2.5, latency, ['NCCL_IB_DISABLE set by environment to 1'])).map(({ cause }) => cause);
    assert.deepEqual([(await causesAt(12)).includes('tcp'), (await causesAt(60)).includes('tcp')], [false, true]);
  });

  it('is a 1 Gbps interface by its rate, also on unknown GPUs', async () => {
    assert.match((await measured('X9', 2, 0.117, 100, []))[0].title, /a 1 Gbps interface/);
  });

  it('is TCP with its reason, and then the interface or the sockets by the rate', async () => {
    const lines = ['Failed to open libibverbs.so[.1]', 'Using network Socket'];
    const [slow, fast] = [await measured(A100, 2, 0.11, 100, lines), await measured(A100, 2, 2.5, 60, lines)];
    assert.match(slow[0].title, /`libibverbs`\) is missing, so the nodes communicate over TCP/);
    assert.deepEqual([slow[1].cause, fast[1].cause], ['slowInterface', 'fewSockets']);
    assert.match((await measured(A100, 2, 2.5, 60, ['ip-10-0-0-1', lines[1]]))[0].title, /^EFA or its plugin/);
  });
});

describe('the hosts of a table without a list of devices', () => {
  const table = '# size count type redop time algbw busbw #wrong\n1073741824 268435456 float sum 50000 21.47 21.47 0';
  const shapeOf = async (head: string) => {
    const [{ machine }] = await diagnoseText(`${head}\n${table}`);
    return [machine?.nodes, machine?.gpus];
  };

  it('follow from a description above it', async () => {
    assert.deepEqual(await shapeOf('2 nodes with 1 H100'), [2, 1]);
  });

  it('have one GPU of each group if nccl-tests splits its ranks', async () => {
    for (const split of ['NCCL_TESTS_SPLIT_MASK=0x7', 'NCCL_TESTS_SPLIT="MOD 8"'])
      assert.deepEqual(await shapeOf(`2 nodes with 8 H100\n${split}`), [2, 1]);
  });
});

describe('a table of rates', () => {
  const table = (head: string): string =>
    `1 node with 4 A100 PCIe\nall_reduce_perf\n| size | ${head} |\n| 256 MiB | 5.1 GB/s |\n| 1 GiB | 5.2 GB/s |\n`;

  it('is refused with the reason if its head does not name them', () =>
    assert.rejects(diagnoseText(table('before')), /name the column `busbw` or `algbw`/));

  it('that a path between sockets explains gets the question for this path', async () => {
    const [{ diagnosis }] = await diagnoseText(table('busbw'));
    assert.equal(diagnosis.verdict, 'open');
    assert.match(diagnosis.sentence, /^As expected if the GPUs are on two CPU sockets/);
    assert.equal(diagnosis.suspects[0].cause, 'throughProcessors');
  });
});
