import assert from 'node:assert/strict';
import { readRocmSmi } from '../../../../runtime/networks/files/read-rocm-smi.ts';
import { joined } from './joined.ts';

/** Tables with the same cells on both sides of the diagonal. `rows` has those above it. */
const table = (heading: string, names: readonly string[], rows: readonly string[][], self: string): string => {
  const cell = (a: number, b: number): string => (a === b ? self : rows[Math.min(a, b)][Math.abs(a - b) - 1]);
  const lines = names.map((name, a) => [name, ...names.map((_, b) => cell(a, b))].join('   '));
  return [heading, `       ${names.join('   ')}`, ...lines, ''].join('\n');
};

const GPUS = ['GPU0', 'GPU1', 'GPU2'];
const BUSES = ['0000:0c:00.0', '0000:22:00.0', '0000:38:00.0'];

describe('the tables of rocm-smi and amd-smi', () => {
  it('connect GPUs by XGMI where the weight is that of a direct link', () => {
    const text = [
      '============= ROCm System Management Interface =============',
      table('======= Weight between two GPUs =======', GPUS, [['15', '15'], ['30']], '0'),
      table('======== Hops between two GPUs ========', GPUS, [['1', '1'], ['1']], '0'),
      table('====== Link Type between two GPUs ======', GPUS, [['XGMI', 'XGMI'], ['XGMI']], '0'),
      'GPU[0]\t\t: (Topology) Numa Node: 0',
    ].join('\n');
    const { notes, ...graph } = readRocmSmi(text, 0);
    assert.deepEqual(joined(graph), ['0-1 64', '0-2 64']);
    assert.match(notes?.[0] ?? '', /^the file does not name the GPUs, .*is assumed to have 64 GB\/s, as on MI300X/);
    assert.deepEqual(joined(readRocmSmi(text, 50e9)), ['0-1 50', '0-2 50']);
    const named = readRocmSmi(`GPU[0] : Card Series: AMD Instinct MI250X\n${text}`, 0);
    assert.deepEqual(joined(named), ['0-1 50', '0-2 50']);
    assert.match(named.notes?.join('\n') ?? '', /^the file has no bandwidths, .* one XGMI link.*$/);
  });

  it('have the number of links in the bandwidths of amd-smi', () => {
    const text = [
      table('WEIGHT TABLE:', BUSES, [['15', '15'], ['15']], '0'),
      table('LINK TYPE TABLE:', BUSES, [['XGMI', 'XGMI'], ['XGMI']], 'SELF'),
      table('NUMA BW TABLE:', BUSES, [['50000-200000', '50000-50000'], ['0-0']], 'N/A'),
    ].join('\n');
    assert.deepEqual(joined(readRocmSmi(text, 50e9)), ['0-1 200', '0-2 50', '1-2 50']);
  });

  it('connect GPUs without XGMI over the processors', () => {
    const text = [
      table('Hops between two GPUs', GPUS, [['2', '3'], ['3']], '0'),
      table('Link Type between two GPUs', GPUS, [['PCIE', 'PCIE'], ['PCIE']], '0'),
    ].join('\n');
    assert.deepEqual(joined(readRocmSmi(text, 0)), ['0-3 ? PCIe', '1-3 ? PCIe', '2-4 ? PCIe', '3-4 ? PCIe']);
  });

  it('are rejected without the type of a connection', () => {
    const text = table('Link Type between two GPUs', GPUS, [['XGMI', 'N/A'], ['XGMI']], '0');
    assert.throws(() => readRocmSmi(text, 0), /^Error: expected `XGMI` or `PCIE` between GPU0 and GPU2, found `N\/A`/);
  });
});
