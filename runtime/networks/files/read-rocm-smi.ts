/**
 * Reads the tables that `rocm-smi --showtopo` and `amd-smi topology` print about the GPUs of a machine: the type of each connection, its
 * weight, and with `amd-smi` the bandwidths, whose ratio is the number of XGMI links. GPUs without a direct link get none, although the
 * tools call all connections over XGMI one hop. PCIe is omitted if XGMI connects all GPUs.
 */
import { FileError } from '../../base/files/file-error.ts';
import { findSockets } from './find-sockets.ts';
import { bothWays, type Graph, type GraphLink } from './graph.ts';
import { type GraphFormat, isText } from './graph-format.ts';
import { nvlinkNamedIn } from './nvlink.ts';
import { switchTree } from './pcie.ts';
import { joinsAll } from './read-nvidia-smi.ts';

export const ROCM_SMI: GraphFormat = {
  name: 'the tables of `rocm-smi`',
  source: '`rocm-smi --showtopo`, or `amd-smi topology`',
  becomes: 'a rank per GPU',
  example: 'fromFile("./topo.txt", bandwidth: 25 GB/s)',
  sample: 'Link Type between two GPUs\n       GPU0  GPU1\nGPU0   0     XGMI\nGPU1   XGMI  0',
  takes: ['latency', 'nvlink'],
  matches: (content) => isText(content) && isRocmSmi(content.text),
  read: ({ text }, { nvlink }) => readRocmSmi(text, nvlink),
};

/** B/s of an XGMI link of MI300X, for text that does not name the GPUs. */
const USUAL = 64e9;

const ONE_LINK =
  'the file has no bandwidths, so neighbouring GPUs are assumed to have one XGMI link, although MI250 have up to four; use the output of `amd-smi topology`';

/** Headings of the tables in both tools. */
const TABLES = {
  type: /link type/i,
  weight: /weight/i,
  hops: /\bhops\b/i,
  bandwidth: /\bbw\b|bandwidth/i,
} as const;
type TableName = keyof typeof TABLES;

interface Cells {
  readonly line: number;
  /** The cells of each GPU, by its name. */
  readonly rows: Map<string, readonly string[]>;
}

const GPU = /^(?:GPU\d+|[\da-f]{4}:[\da-f]{2}:[\da-f]{2}\.\d)$/i;

export const isRocmSmi = (text: string): boolean =>
  TABLES.type.test(text) && /^[ \t>|]*(?:GPU\d+|[\da-f:]{10}\.\d)[ \t|]+(?:0|SELF|XGMI|PCIE)\b/im.test(text);

/**
 * `xgmi` is in B/s per link and direction; 0 to derive it from the GPU names in the text.
 * @throws FileError
 */
export function readRocmSmi(text: string, xgmi: number): Graph {
  const tables = tablesIn(text);
  const types = tables.get('type');
  const gpus = [...(types?.rows.keys() ?? [])];
  if (!types || gpus.length === 0) throw new FileError(1, 'expected a row for each GPU below `Link Type`, found none');
  const cell = (table: TableName, a: number, b: number): string | undefined =>
    tables.get(table)?.rows.get(gpus[a])?.[b] ?? tables.get(table)?.rows.get(gpus[b])?.[a];
  const typeOf = (a: number, b: number): string => {
    const type = cell('type', a, b)?.toUpperCase();
    if (type === 'XGMI' || type === 'PCIE') return type;
    const found = type === undefined ? 'nothing' : `\`${type}\``;
    throw new FileError(types.line, `expected \`XGMI\` or \`PCIE\` between ${gpus[a]} and ${gpus[b]}, found ${found}`);
  };

  const pairs = gpus.flatMap((_, a) => gpus.slice(a + 1).map((_other, i) => [a, a + 1 + i] as const));
  const overXgmi = pairs.filter(([a, b]) => typeOf(a, b) === 'XGMI');
  const weights = overXgmi.map(([a, b]) => Number(cell('weight', a, b) ?? 0));
  const least = Math.min(...weights);
  const named = xgmi || nvlinkNamedIn(text);
  const links = overXgmi.flatMap(([from, to], i): GraphLink[] => {
    const count = linksIn(cell('bandwidth', from, to));
    if (weights[i] > least || count === 0) return [];
    return bothWays({ from, to, bandwidth: count * (named ?? USUAL), latency: undefined, line: types.line });
  });
  const notes =
    named === undefined && links.length > 0
      ? [
          'the file does not name the GPUs, so each XGMI link is assumed to have 64 GB/s, as on MI300X; set another speed with `nvlink: 50 GB/s`',
        ]
      : [];
  // Boards on which some GPUs are not neighbours have several links between others.
  if (!tables.has('bandwidth') && weights.some((weight) => weight > least)) notes.push(ONE_LINK);
  const nRanks = gpus.length;
  // Two hops lead over one processor, three over two.
  const hops = (a: number, b: number): number => Number(cell('hops', a, b) ?? 2);
  const areApart = (a: number, b: number): boolean | undefined =>
    typeOf(a, b) === 'PCIE' && cell('hops', a, b) !== undefined ? hops(a, b) > 2 : undefined;
  const sockets = findSockets(nRanks, areApart, [numaNodesIn(text, gpus)]);
  const distance = (a: number, b: number): number => Math.max(hops(a, b), sockets?.[a] === sockets?.[b] ? 0 : 3) - 1;
  const server = { nRanks, hostOfRank: gpus.map(() => 0), notes };
  const pcie = switchTree(nRanks, nRanks, 4, distance, types.line);
  if (nRanks === 1 || joinsAll(nRanks, links)) return { ...server, nSwitches: 0, links, omittedPcie: pcie };
  return { ...server, nSwitches: pcie.nSwitches, links: [...links, ...pcie.links] };
}

/** By GPU, from lines such as `GPU[0] : (Topology) Numa Node: 1`. */
function numaNodesIn(text: string, gpus: readonly string[]): readonly (string | undefined)[] {
  const lines = [...text.matchAll(/GPU\[(\d+)\][ \t:]+\(Topology\) Numa Node: *(\d+)/gi)];
  return gpus.map((gpu) => lines.find(([, number]) => gpu === `GPU${number}`)?.[2]);
}

/** The number of links from `50000-100000`, the MB/s of one and of all; 1 if the tool does not know it. */
function linksIn(range: string | undefined): number {
  const [, one, all] = /^(\d+)-(\d+)$/.exec(range ?? '') ?? [];
  return Number(one) > 0 ? Math.round(Number(all) / Number(one)) : 1;
}

function tablesIn(text: string): ReadonlyMap<TableName, Cells> {
  const tables = new Map<TableName, Cells>();
  let open: Cells | undefined;
  text.split('\n').forEach((content, index) => {
    const words = content
      .replace(/^\s*>+/, '')
      .split(/[\s|]+/)
      .filter((word) => word !== '');
    if (words.length > 1 && GPU.test(words[0]) && !GPU.test(words[1])) {
      open?.rows.set(words[0], words.slice(1));
    } else if (words.length > 0 && !GPU.test(words[0])) {
      const name = (Object.keys(TABLES) as TableName[]).find((one) => TABLES[one].test(content));
      open = name && !tables.has(name) ? { line: index + 1, rows: new Map() } : undefined;
      if (name && open) tables.set(name, open);
    }
  });
  return tables;
}
