/**
 * What a log says about the inside of a node: how GPUs reach each other and their NICs, NVLink between hosts, and sums
 * in switches.
 */
import type { Fact, LogFacts } from '../../api/cause.ts';
import { allInfo, firstLine, type LogLine } from './log-line.ts';

const CHANNEL = /^(?:Channel|Ring) [\d/]+ ?:.*\bvia (P2P|SHM|direct shared)/;
/** The rings that NCCL has found: `Pattern 4, crossNic 0, nChannels 8, bw 20.0/20.0, type NVL/PIX`. */
const RINGS = /^Pattern 4, .*\btype (\w+)\/(\w+)/;
const MATRIX_ROW = /^[\s>|]*GPU\d+[\s|]+((?:X|NV\d+|PIX|PXB|PHB|NODE|SYS|SOC)\b.*)/;
/** From near to far. */
const PATHS = ['X', 'LOC', 'NVL', 'NVB', 'C2C', 'PIX', 'PXB', 'P2C', 'PXN', 'PHB', 'NODE', 'SYS', 'SOC'];
const VIRTUAL = /Hypervisor (?:vendor|detected)|\bVirtuali[sz]ation(?: type| Mode)?\s*:\s*(?:full|Pass-Through|VGPU)/;
/** On real boards, bus 0 belongs to the processor. Hypervisors put GPUs there. */
const ON_FIRST_BUS = /\bRank\s.*\bdevice\s+\d+\s+\[(?:0x00|[\da-f]{4}:00:[\da-f.]+)\]/;
const ON_AWS = /\bip-(?:\d+-){3}\d+\b|\bp[3-6][a-z]*\.?\d+xl|aws-ofi-nccl/;
/** The names of its hosts, by place or by number, and of its interfaces. */
export const ON_CRAY = /\bx\d{4}c\ds\d+b\dn\d\b|\bnid\d{6}\b|\bhsn\d\b/;
/** NCCL allows GPUDirect RDMA up to paths that do not pass a processor. */
const TOO_FAR = /^GPU Direct RDMA Disabled for GPU .*\(distance \d+ > [3-9]\)/;

/** Whether a path passes through a CPU. */
export const passesProcessor = (path: string): boolean => PATHS.indexOf(path) >= PATHS.indexOf('PHB');

/**
 * Whether GPUs on PCIe copy through the host on a healthy machine: GeForce drivers allow nothing else, and NCCL avoids
 * direct copies across CPUs.
 */
export const copiesThroughHost = ({ gpu = '', inside, gpuPath }: LogFacts): boolean =>
  inside?.value !== 'peerToPeer' &&
  (passesProcessor(gpuPath?.value ?? 'PIX') || /GeForce|\bRTX [2-5]0[5-9]0/.test(gpu));

type NodeFacts = Pick<
  LogFacts,
  'inside' | 'gpuPath' | 'cardPath' | 'hostsJoined' | 'switchSums' | 'isVirtual' | 'hasAcs' | 'isOnAws' | 'isOnCray'
>;

/** `devices`: the numbers of the GPUs of a host that took part; empty if they are unknown. */
export function nodeFacts(lines: readonly LogLine[], devices: readonly number[]): NodeFacts {
  const ways = allInfo(lines, CHANNEL, ([, via]) => (via === 'P2P' ? 'peerToPeer' : 'sharedMemory'));
  const joined = [
    ...allInfo(lines, /\bMNNVL ([01])\b/, ([, flag]) => flag === '1'),
    ...allInfo(lines, /\bvia P2P\/MNNVL/, () => true),
  ];
  const sums = [
    ...allInfo(lines, /^NVLS multicast support is (not )?available/, ([, not]) => not === undefined),
    ...allInfo(lines, /\b(\d+) nvls channels/, ([, count]) => count !== '0'),
  ];
  // Of several NICs, some are far from any GPU.
  const isDirect = allInfo(lines, /GDRDMA|^GPU Direct RDMA Enabled for GPU/, () => true).length > 0;
  const matrix = pathsInMatrix(lines, devices);
  const bridge = firstLine(lines, /ACSCtl:\s+SrcValid\+/) ?? firstLine(lines, /ACSCtl:\s+SrcValid-/);
  return {
    // The slowest way decides.
    inside: ways.find(({ value }) => value === 'sharedMemory') ?? ways[0],
    gpuPath: allInfo(lines, RINGS, ([, path]) => path).find(({ value }) => value !== 'LOC') ?? matrix.gpuPath,
    cardPath:
      (isDirect ? undefined : allInfo(lines, TOO_FAR, () => 'PHB')[0]) ??
      allInfo(lines, RINGS, ([, , path]) => path)[0] ??
      matrix.cardPath,
    hostsJoined: joined.find(({ value }) => value) ?? joined[0],
    switchSums: sums.find(({ value }) => !value) ?? sums[0],
    isVirtual: firstLine(lines, VIRTUAL) ?? firstLine(lines, ON_FIRST_BUS),
    hasAcs: bridge && { value: bridge.said.includes('SrcValid+'), said: bridge.said },
    isOnAws: firstLine(lines, ON_AWS),
    isOnCray: firstLine(lines, ON_CRAY),
  };
}

/**
 * From the rows of `nvidia-smi topo -m`: the longest path between the GPUs, and the shortest from one of them to a
 * NIC.
 */
function pathsInMatrix(lines: readonly LogLine[], devices: readonly number[]): NodeFacts {
  const all = lines.flatMap(({ text }) => {
    const words = MATRIX_ROW.exec(text)?.[1].split(/[\s|]+/) ?? [];
    const cells = words.map((word) => word.replace(/^NV\d+$/, 'NVL')).filter((word) => PATHS.includes(word));
    return cells.includes('X') ? [{ cells, said: text.trim().replace(/\s+/g, ' ') }] : [];
  });
  // The table of a second host begins with its own first GPU.
  const second = all.findIndex(({ cells }, i) => i > 0 && cells[0] === 'X');
  const rows = second < 0 ? all : all.slice(0, second);
  // The last row has its `X` in the last column of the GPUs, unless the table is cut.
  if (rows.length === 0 || rows.some(({ cells }, i) => cells[i] !== 'X')) return {};
  const isUsed = (gpu: number): boolean => gpu < rows.length && (devices.length === 0 || devices.includes(gpu));
  const used = rows.filter((_, gpu) => isUsed(gpu));
  const paths = (isWanted: (column: number) => boolean): Fact<string>[] =>
    used
      .flatMap(({ cells, said }) =>
        cells.flatMap((value, i) => (isWanted(i) && value !== 'X' ? [{ value, said }] : [])),
      )
      .sort((a, b) => PATHS.indexOf(a.value) - PATHS.indexOf(b.value));
  const between = paths(isUsed);
  // A ring needs two NVLinks at each GPU, and not one to every other.
  const nLinked = (cells: readonly string[]): number => cells.filter((cell, i) => isUsed(i) && cell === 'NVL').length;
  const hasRing = used.every(({ cells }) => nLinked(cells) >= Math.min(2, used.length - 1));
  return { gpuPath: hasRing ? between[0] : between.at(-1), cardPath: paths((column) => column >= rows.length)[0] };
}
