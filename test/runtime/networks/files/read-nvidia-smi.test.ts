import assert from 'node:assert/strict';
import { FileError } from '../../../../runtime/base/files/file-error.ts';
import { readGraphFile } from '../../../../runtime/networks/files/formats.ts';
import { readNvidiaSmi } from '../../../../runtime/networks/files/read-nvidia-smi.ts';
import { joined } from './joined.ts';

const read = (text: string, nvlink = 0) => readNvidiaSmi(text, nvlink);

/** Two pairs with NVLinks, as the tool prints them: with tabs and spaces around short cells. */
const PAIRS = `\tGPU0\tGPU1\tGPU2\tGPU3\tNIC0\tCPU Affinity\tNUMA Affinity\tGPU NUMA ID
GPU0\t X \tNV12\tNODE\tNODE\tPIX\t0-31,64-95\t0\t\tN/A
GPU1\tNV12\t X \tNODE\tNODE\tSYS\t0-31,64-95\t0\t\tN/A
GPU2\tNODE\tNODE\t X \tNV12\tSYS\t0-31,64-95\t0\t\tN/A
GPU3\tNODE\tNODE\tNV12\t X \tSYS\t0-31,64-95\t0\t\tN/A
NIC0\tPIX\tSYS\tSYS\tSYS\t X \t\t\t\t

Legend:

  X    = Self
  SYS  = Connection traversing PCIe as well as the SMP interconnect between NUMA nodes (e.g., QPI/UPI)
  NV#  = Connection traversing a bonded set of # NVLinks

NIC Legend:

  NIC0: mlx5_0
`;
const OF_PAIRS = ['0-1 300', '0-4 ? PCIe', '1-4 ? PCIe', '2-3 300', '2-4 ? PCIe', '3-4 ? PCIe'];

/** A table of `n` GPUs with the same connection between all. */
const uniform = (n: number, cell: string) => {
  const gpus = Array.from({ length: n }, (_, i) => `GPU${i}`);
  return [gpus, ...gpus.map((gpu) => [gpu, ...gpus.map((other) => (other === gpu ? 'X' : cell))])]
    .map((words) => words.join('\t'))
    .join('\n');
};

describe('the table of nvidia-smi topo -m', () => {
  it('connects GPUs by NVLinks, and the others over PCIe', () => {
    const { nRanks, nSwitches, notes } = read(PAIRS);
    assert.deepEqual([nRanks, nSwitches, notes], [4, 1, []]);
    assert.deepEqual(joined(read(PAIRS)), OF_PAIRS);
  });

  for (const [how, change] of [
    ['without the first tab', (text: string) => text.trimStart()],
    ['with blanks for tabs', (text: string) => text.replaceAll('\t', '     ')],
    ['with an underlined header', (text: string) => text.replace(/^(.*)\n/, '\u001b[4m$1\u001b[0m\n')],
    ['with what a web page leaves of that', (text: string) => text.replace(/^(.*)\n/, '[4m$1[0m\n')],
    ['in a fence behind a prompt', (text: string) => `\`\`\`\nroot@host:~# nvidia-smi topo -m\n${text}\`\`\`\n`],
    ['as a quote', (text: string) => text.replace(/^/gm, '> ')],
    [
      'as a table of Markdown',
      (text: string) => text.replace(/^.*GPU.*$/gm, (line) => `| ${line.replaceAll('\t', ' | ')} |`),
    ],
    ['with the line ends of Windows', (text: string) => text.replaceAll('\n', '\r\n')],
    ['wrapped at 40 characters', (text: string) => text.replace(/^(.{20,40}\t)(.+)$/gm, '$1\n$2')],
    ['without the columns of processors', (text: string) => text.replace(/\t(CPU Aff|0-31).*$/gm, '')],
    [
      'with cells that run together',
      (text: string) => text.replaceAll('NODE\tNODE', 'NODENODE').replaceAll('PIX\t0-31', 'PI0-31'),
    ],
    ['without its header', (text: string) => text.replace(/^.*\n/, '')],
    ['with a row that ends early', (text: string) => text.replace(/^(GPU3\tNODE).*$/m, '$1')],
    ['below the heading of a report', (text: string) => `GPU Topology:\n${text}`],
    [
      'in the report of SGLang',
      (text: string) => `GPU 0,1,2,3: NVIDIA H20\nNVIDIA Topology:\n${text}\nHypervisor vendor:: KVM\n`,
    ],
    [
      'with columns of processors that run together',
      (text: string) =>
        text.replaceAll('NIC0\tCPU', 'NIC0CPU').replaceAll('64-95\t0\t\tN/A', '64-950N/A').replace('950N', '95 0N'),
    ],
  ] as const) {
    it(`is read ${how}`, () => {
      assert.deepEqual(joined(read(change(PAIRS))), OF_PAIRS);
      assert.deepEqual(read(change(PAIRS)).notes, []);
    });
  }

  it('has a switch, and no PCIe, if GPUs have more NVLinks to others than a GPU can have', () => {
    assert.deepEqual(joined(read(uniform(4, 'NV18'))), ['0-4 450', '1-4 450', '2-4 450', '3-4 450']);
    assert.deepEqual(joined(read(uniform(3, 'NV4'))), ['0-1 100', '0-2 100', '1-2 100']);
    assert.equal(joined(read(uniform(16, 'NV6'))).length, 16);
  });

  it('knows how many NVLinks a GPU has, for tables with some GPUs of a machine', () => {
    const some = (name: string, n: number, cell: string) => joined(read(`GPU 0: ${name}\n\n${uniform(n, cell)}`));
    assert.deepEqual(some('Tesla V100-SXM3-32GB', 4, 'NV6'), ['0-4 150', '1-4 150', '2-4 150', '3-4 150']);
    assert.deepEqual(some('NVIDIA H800', 3, 'NV8'), ['0-3 200', '1-3 200', '2-3 200']);
    assert.deepEqual(some('NVIDIA H100 80GB HBM3', 3, 'NV6'), ['0-1 150', '0-2 150', '1-2 150']);
    assert.deepEqual(joined(read(uniform(3, 'NV8'))), ['0-3 200', '1-3 200', '2-3 200']);
  });

  it('asks for the names of GPUs if `NV6` has two meanings', () => {
    const text = uniform(4, 'NV6');
    assert.match(
      read(text).notes?.[0] ?? '',
      /^the file does not name the GPUs, so `NV6` is read as six NVLinks to each/,
    );
    assert.deepEqual(read(`Tesla V100-SXM3-32GB\n${text}`).notes, []);
    assert.deepEqual(read(`NVIDIA H100\n${text}`).notes, []);
  });

  it('asks for the names of a pair of GPUs with `NV4`', () => {
    assert.match(read(uniform(2, 'NV4')).notes?.[0] ?? '', /use `nvlink: 14 GB\/s` for RTX 3090/);
    assert.deepEqual(read(`NVIDIA GeForce RTX 3090\n${uniform(2, 'NV4')}`).notes, []);
    assert.deepEqual(read(uniform(4, 'NV4')).notes, []);
  });

  it('has a switch for each distance over PCIe', () => {
    const near = (a: number, b: number) => (a >> 1 === b >> 1 ? 'PIX' : a >> 2 === b >> 2 ? 'NODE' : 'SYS');
    const rows = Array.from({ length: 8 }, (_, a) =>
      [`GPU${a}`, ...Array.from({ length: 8 }, (_other, b) => (a === b ? 'X' : near(a, b)))].join(' '),
    );
    const graph = read(rows.join('\n'));
    // Four pairs on two processors, and the connection between these.
    assert.equal(graph.nSwitches, 7);
    assert.equal(graph.links.length, 2 * (8 + 4 + 2));
    assert(graph.links.every(({ medium }) => medium === 'PCIe'));
  });

  it('says which speed of NVLinks it assumes if two generations have the same number', () => {
    const [note] = read(uniform(4, 'NV18')).notes ?? [];
    assert.match(note, /^the file does not name the GPUs, so each NVLink is assumed to have 25 GB\/s, as on H100/);
    for (const graph of [
      read(uniform(4, 'NV18'), 50e9),
      read(`NVIDIA H200\n${uniform(4, 'NV18')}`),
      read(uniform(4, 'NV12')),
    ])
      assert.deepEqual(graph.notes, []);
  });

  it('uses the speed of NVLinks of the named GPUs, or the given one', () => {
    const named = `GPU 0: NVIDIA B200 (UUID: GPU-0)\n\n${uniform(2, 'NV18')}`;
    assert.deepEqual(joined(read(named)), ['0-1 900']);
    assert.deepEqual(joined(read(named, 20e9)), ['0-1 360']);
    assert.deepEqual(read(named).notes, []);
  });

  it('warns about a damaged row that it passes over', () => {
    const damaged = uniform(3, 'PIX').replace(/^.*\n/, '').replace('GPU2', 'GPU 2:');
    assert.deepEqual(read(damaged).notes, ['line 3 is not part of the table and is ignored: `GPU 2: PIX PIX X`']);
  });

  it('is read correctly or rejected if a terminal has wrapped its lines', () => {
    let nRead = 0;
    const blanks = PAIRS.replace(/\t/g, '    ');
    for (let width = 20; width <= 80; width++) {
      const wrapped = blanks.replace(new RegExp(`(.{${width}})(?=.)`, 'g'), '$1\n');
      for (const text of [wrapped, wrapped.replace(/ +$/gm, '')]) {
        try {
          assert.deepEqual(joined(read(text)), OF_PAIRS, `${width}\n${text}`);
          nRead++;
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
        }
      }
    }
    assert(nRead > 100, `${nRead} of 122`);
  });

  it('is found in a report that starts like JSON', () => {
    const report = `[pip3] torch==2.4.0\nGPU Topology:\n${uniform(2, 'NV18')}`;
    const { format, graph } = readGraphFile(report, { cycle: 1e-9, nvlink: 0 });
    assert.deepEqual([format, joined(graph)], ['the table of `nvidia-smi`', ['0-1 450']]);
  });

  for (const [what, text, line, message] of [
    [
      'of another command',
      uniform(2, 'GNS').replace(/X/g, 'X'),
      2,
      'expected `NV` with a number, `PIX`, `PXB`, `PHB`, `NODE` or `SYS`, found `GNS`',
    ],
    [
      'that contradicts itself',
      uniform(2, 'NV4').replace('GPU1\tNV4', 'GPU1\tSYS'),
      3,
      'GPU0 and GPU1 are connected by `NV4` in one row and by `SYS` in the other',
    ],
    [
      'that is cut',
      uniform(3, 'SYS').split('\n').slice(0, 2).join('\n'),
      2,
      'the table does not say how GPU1 and GPU2 are connected',
    ],
    [
      'twice',
      `${uniform(2, 'SYS')}\n${uniform(2, 'SYS')}`,
      4,
      'expected one table of `nvidia-smi topo -m`, found a second GPU0',
    ],
  ] as const) {
    it(`${what} is rejected`, () =>
      assert.throws(
        () => read(text),
        (error: FileError) => {
          assert.deepEqual([error.line, error.message], [line, message]);
          return true;
        },
      ));
  }
});
