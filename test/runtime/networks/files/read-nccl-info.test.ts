import assert from 'node:assert/strict';
import type { FileError } from '../../../../runtime/base/files/file-error.ts';
import { readGraphFile } from '../../../../runtime/networks/files/formats.ts';
import { joined } from './joined.ts';

const read = (text: string) => readGraphFile(text, { cycle: 1e-9, nvlink: 0 }).graph;

/** What one process prints about its host. `ranks` are those of its two GPUs. */
const machine = (host: string, ranks: readonly [number, number], nvlink: string, net = 25) =>
  `=== System : maxBw 240.0 totalBw 240.0 ===
CPU/0-0 (1/2/-1)
+ PCI[24.0] - PCI/0-1000 (1000c0101000ffff)
              + PCI[24.0] - GPU/0-7000 (${ranks[0]})
${nvlink.replace('OTHER', 'GPU/0-a000')}
              + PCI[24.0] - NIC/0-9000
                            + NET[${net.toFixed(1)}] - NET/0-0 (7a852d0003f6ceb8/1/${net}.000000)
+ SYS[10.0] - CPU/0-1
CPU/0-1 (1/2/-1)
+ PCI[12.0] - GPU/0-a000 (${ranks[1]})
${nvlink.replace('OTHER', 'GPU/0-7000').replace(/^ {14}/, '')}
+ SYS[10.0] - CPU/0-0
==========================================
GPU/0-7000 :GPU/0-7000 (0/5000.000000/LOC) GPU/0-a000 (1/240.000000/NVL)`
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => `${host}:10${ranks[0]}:10${ranks[1]} [0] NCCL INFO ${line}`);
const SWITCHED = '                            + NVL[240.0] - NVS/0';
const PAIR = '                            + NVL[240.0] - OTHER';

describe('the machine that NCCL prints', () => {
  it('has its NVLinks alone if they join all GPUs', () => {
    assert.deepEqual(joined(read(machine('a', [0, 1], SWITCHED).join('\n'))), ['0-2 240', '1-2 240']);
    assert.deepEqual(joined(read(machine('a', [0, 1], PAIR).join('\n'))), ['0-1 240']);
  });

  it('has the path over PCIe and the processors otherwise, without bridges', () => {
    assert.deepEqual(joined(read(machine('a', [1, 0], '').join('\n'))), ['0-1 10']);
  });

  it('is found between the lines of other processes, and joined with other hosts by its NICs', () => {
    const [a, b] = [machine('a', [0, 1], SWITCHED), machine('b', [2, 3], SWITCHED, 50)];
    const mixed = a.flatMap((line, i) => [line, '# a table', `[1,2]<stdout>:${b[i]}`]).join('\n');
    const graph = read(mixed);
    assert.deepEqual([graph.nRanks, graph.ranksPerNode], [4, 2]);
    assert.deepEqual(joined(graph), [
      // Each host: an NVSwitch, and a PCIe switch with the way to the network, by the slower of NIC and PCIe.
      ...['0-4 240', '0-5 24', '1-4 240', '1-5 10', '2-7 240', '2-8 24', '3-7 240', '3-8 10'],
      ...['5-6 24', '6-8 24'],
    ]);
  });

  it('is that of the whole host if communicators have a part of it, and survives lost blanks', () => {
    const part = machine('a', [0, 1], '').filter((line) => !/PCI\[12|SYS/.test(line));
    const whole = machine('a', [0, 1], SWITCHED);
    assert.equal(read([...part, ...whole].join('\n')).nRanks, 2);
    assert.deepEqual(joined(read(whole.join('\n').replace(/ +/g, ' '))), ['0-2 240', '1-2 240']);
  });

  it('has GPUs inside other devices in newer versions', () => {
    const device = (bus: number) => `+ PCI[12.0] - DEV/0-${bus} (248)
              + LOC[5000.0] - GPU/0-${bus}
              + NVL[240.0] - NVS/0-0`;
    const lines = ['=== System : maxBw 240.0 totalBw 240.0 ===', 'CPU/0-0 (1/2/0)', device(5000), device(4000)];
    const text = lines.join('\n').replace(/^/gm, 'NCCL INFO ');
    assert.deepEqual(joined(read(text)), ['0-2 240', '1-2 240']);
  });

  it('gives a warning if the log is that of some hosts', () => {
    const init = 'a:1:2 [0] NCCL INFO ncclCommInitRank comm 0x1 rank 0 nranks 16 cudaDev 0 - Init START';
    assert.match(
      read([init, ...machine('a', [0, 1], SWITCHED)].join('\n')).notes?.[0] ?? '',
      /^the log names 16 ranks/,
    );
    assert.deepEqual(read(machine('a', [0, 1], SWITCHED).join('\n')).notes, []);
  });

  it('is asked for if the log does not have it', () => {
    assert.throws(
      () => read('a:1:2 [0] NCCL INFO Using network IB\na:1:2 [0] NCCL INFO Channel 00/24 : 0 1'),
      (error: FileError) => /NCCL_DEBUG_SUBSYS=INIT,GRAPH/.test(error.hint ?? ''),
    );
  });
});
