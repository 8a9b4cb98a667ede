/**
 * Finds the table of `nvidia-smi topo -m` in pasted text. Tolerates wrapped lines, cells without a separator (`PIXNODE`), a missing first
 * tab, escape sequences, Markdown fences and quotes, the legend, and other output around the table. The table is symmetric, so each cell
 * can be read from either row.
 */
import { FileError } from '../../base/files/file-error.ts';

export interface TopoMatrix {
  readonly gpus: readonly string[];
  /** The cell for two GPUs, such as `NV12` or `PIX`, by their index in `gpus`. */
  relation(a: number, b: number): string;
  /** The columns `NUMA Affinity` and `CPU Affinity`, by GPU; `undefined` for a missing cell. */
  readonly affinities: readonly (readonly (string | undefined)[])[];
  /** First line of the table. */
  readonly line: number;
  /** Lines outside of the table and the legend, with the names of the GPUs in reports. */
  readonly others: readonly { readonly line: number; readonly text: string }[];
}

const CELL = /^(X|NV\d+|PIX|PXB|PHB|NODE|SYS|SOC)$/;
/** Cells without a separator. The last one may be truncated. */
const GLUED = /^((?:X|NV\d+|PIX|PXB|PHB|NODE|SYS|SOC)*)(X|NV\d+|PI|PX|PH|PIX|PXB|PHB|NO|NOD|NODE|SY|SYS|SOC)([\d,-]*)$/;
const GPU = /^GPU\d+$/;
const HEADER = /^(GPU\d*|NIC\d+|\w+_\w*\d+|CPU|NUMA|Affinity|ID)$/;
/** First word of a row or of the header. */
const ROW = /^(GPU\d+|NIC\d+|mlx\w+)$/;
const AFFINITY = /^([\d,-]+|N\/A)$/;
/** The first word after the cells of a row. The columns behind it can lack a separator too: `0N/A`. */
const AFTER_CELLS = /^(\d|N\/A)/;
/** Headings, prompts and tags that often surround a pasted table. */
const FRAME = /^(```.*|~~~.*|<\/?\w+[^>]*>.*|.*\btopo\b.*-m\b.*|(GPU|NVIDIA) Topology:?|(NIC )?Legend:?)$/i;
const LEGEND = /^(\S+\s*=\s|NIC\d+: )/;

interface Row {
  readonly name: string;
  readonly line: number;
  readonly cells: string[];
  /** The words after the cells. */
  readonly affinities: readonly string[];
}

/** Whether the text contains a row of such a table. */
export const hasTopoMatrix = (text: string): boolean =>
  /^[ \t>|]*GPU\d+[ \t|]+(X(?!GMI)|NV\d|PIX|PXB|PHB|NODE|SYS|SOC)/m.test(text);

/** @throws FileError */
export function readTopoMatrix(text: string): TopoMatrix {
  const rows: Row[] = [];
  const header: string[] = [];
  const others: { line: number; text: string }[] = [];
  let start = 0;
  let isLegend = false;
  linesOf(text).forEach((words, index) => {
    const line = index + 1;
    const content = words.join(' ');
    if (words.length === 0) {
      isLegend = false;
      return;
    }
    if (words.length > 1 && isCell(words[1]) && !LEGEND.test(content)) {
      if (rows.some(({ name }) => name === words[0])) throw secondTable(line, words[0]);
      const end = words.findIndex((word) => AFTER_CELLS.test(word));
      const cells = words.slice(1, end < 0 ? undefined : end).flatMap((word) => cellsIn(word, line));
      const glued = words.flatMap((word) => GLUED.exec(CELL.test(word) ? '' : word)?.[3] || []);
      rows.push({ name: words[0], line, cells, affinities: [...glued, ...(end < 0 ? [] : words.slice(end))] });
    } else if (GPU.test(words[0]) && header.includes(words[0])) throw secondTable(line, words[0]);
    else if (rows.length === 0 && GPU.test(words[0])) {
      if (start === 0) start = line;
      header.push(...words);
    } else if (FRAME.test(content) || LEGEND.test(content)) isLegend = true;
    else if (!isLegend) others.push({ line, text: content });
  });

  const gpuRows = rows.filter(({ name }) => GPU.test(name));
  const gpus = header.some((word) => GPU.test(word))
    ? header.filter((word) => GPU.test(word))
    : gpuRows.map(({ name }) => name);
  const found = relationsOf(gpus, gpuRows);
  const affinities = [1, 0].map((column) =>
    gpus.map((gpu) => gpuRows.find(({ name }) => name === gpu)?.affinities[column]?.match(/^\d[\d,-]*/)?.[0]),
  );
  return { gpus, relation: (a, b) => found[a][b], affinities, line: start || gpuRows[0].line, others };
}

function relationsOf(gpus: readonly string[], rows: readonly Row[]): string[][] {
  const found: string[][] = gpus.map(() => []);
  for (const { name, line, cells } of rows) {
    const row = gpus.indexOf(name);
    if (row < 0) throw new FileError(line, `the table has a row ${name} and no column of that name`);
    cells.slice(0, gpus.length).forEach((cell, column) => {
      if ((cell === 'X') !== (row === column)) {
        const expected = row === column ? '`X`' : `how ${name} and ${gpus[column]} are connected`;
        throw new FileError(line, `expected ${expected} in column ${gpus[column]} of row ${name}, found \`${cell}\``);
      }
      const known = found[row][column];
      if (known !== undefined && known !== cell) {
        const message = `${gpus[column]} and ${name} are connected by \`${known}\` in one row and by \`${cell}\` in the other`;
        throw new FileError(line, message);
      }
      found[row][column] = cell;
      found[column][row] = cell;
    });
  }
  gpus.forEach((gpu, a) => {
    const b = gpus.findIndex((_, other) => other !== a && found[a][other] === undefined);
    if (b < 0) return;
    const message = `the table does not say how ${gpu} and ${gpus[b]} are connected`;
    throw new FileError(rows.at(-1)?.line ?? 1, message, 'paste the whole table');
  });
  return found;
}

/**
 * The words of each line, without escape sequences (of which web pages drop the first character), quote marks and column separators.
 * Wrapped lines are joined.
 */
function linesOf(text: string): string[][] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminals write them, and they are copied along
  const plain = text.replace(/\u001b\[[\d;]*[A-Za-z]|\[[\d;]+m/g, '');
  let start: string[] | undefined;
  return plain.split(/\r\n|\r|\n/).map((line) => {
    const words = line
      .replace(/^\s*>+/, '')
      .split(/[\s|]+/)
      .filter((word) => word !== '');
    const isRow = ROW.test(words[0] ?? '');
    if (start && !isRow && words.length > 0 && words.every((word) => /^[\w,/-]+$/.test(word))) {
      // A word that is not a complete cell was split by a line break.
      const isWhole =
        start.length > 1 && isCell(start[1]) ? isCell(words[0]) || AFFINITY.test(words[0]) : HEADER.test(words[0]);
      start.push(...(isWhole ? words : [`${start.pop()}${words[0]}`, ...words.slice(1)]));
      return [];
    }
    start = isRow ? words : undefined;
    return words;
  });
}

/** Whether a line may be a damaged row of the table. */
export const hasCells = (text: string): boolean => text.split(' ').some((word) => word !== 'X' && CELL.test(word));

const isCell = (word: string): boolean => CELL.test(word) || GLUED.test(word);

function cellsIn(word: string, line: number): readonly string[] {
  if (CELL.test(word)) return [word];
  const glued = GLUED.exec(word);
  if (!glued) {
    throw new FileError(
      line,
      `expected \`NV\` with a number, \`PIX\`, \`PXB\`, \`PHB\`, \`NODE\` or \`SYS\`, found \`${word}\``,
      'use the output of `nvidia-smi topo -m`',
    );
  }
  const last = ['PIX', 'PXB', 'PHB', 'NODE', 'SYS'].find((cell) => cell.startsWith(glued[2])) ?? glued[2];
  return [...(glued[1].match(/X|NV\d+|PIX|PXB|PHB|NODE|SYS|SOC/g) ?? []), last];
}

const secondTable = (line: number, name: string): FileError =>
  new FileError(
    line,
    `expected one table of \`nvidia-smi topo -m\`, found a second ${name}`,
    'keep the table of one machine',
  );
