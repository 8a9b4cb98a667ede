/**
 * Draws a table with borders, using the package `table` where texts are wrapped. It takes about 0.25 ms per row of ten
 * cells, so that tables whose cells are a line each are drawn here.
 */
import pc from 'picocolors';
import stringWidth from 'string-width';
import { table } from 'table';
import { plainText } from '../../driver/plain-text.ts';

export interface DrawnColumn {
  readonly head: string;
  readonly cells: readonly string[];
  readonly align: 'left' | 'right';
  /** Longer texts are wrapped at blanks to this width; without it, the column is as wide as its text. */
  readonly width?: number;
}

/** By place, with the names of the package. */
const BORDER = {
  ...{ topBody: '─', topJoin: '┬', topLeft: '┌', topRight: '┐' },
  ...{ joinBody: '─', joinJoin: '┼', joinLeft: '├', joinRight: '┤' },
  ...{ bodyLeft: '│', bodyRight: '│', bodyJoin: '│' },
  ...{ bottomBody: '─', bottomJoin: '┴', bottomLeft: '└', bottomRight: '┘' },
};

/** Characters that a column needs besides its text; the table needs one more. */
export const COLUMN_FRAME = 3;

export function drawTable(columns: readonly DrawnColumn[], nRows: number, colors: boolean): string {
  const { bold, gray } = pc.createColors(colors);
  const border = Object.fromEntries(Object.entries(BORDER).map(([place, character]) => [place, gray(character)]));
  const heads = columns.map(({ head }) => head && bold(plainText(head)));
  const rows = Array.from({ length: nRows }, (_, r) => columns.map(({ cells }) => plainText(cells[r])));
  if (columns.every(({ width }) => width === undefined)) return drawLines(heads, rows, columns, border);
  return table([heads, ...rows], {
    border,
    columns: columns.map(({ align, width }) => ({ alignment: align, ...(width && { width, wrapWord: true }) })),
    drawHorizontalLine: (line, nLines) => line <= 1 || line === nLines,
  });
}

/** What `table` draws where no cell is wrapped. `border`: its characters by place. */
function drawLines(
  heads: readonly string[],
  rows: readonly (readonly string[])[],
  columns: readonly DrawnColumn[],
  border: Readonly<Record<string, string>>,
): string {
  const lines = [heads, ...rows];
  const widths = columns.map((_, c) => lines.reduce((most, cells) => Math.max(most, widthOfText(cells[c])), 0));
  const across = (place: string): string =>
    border[`${place}Left`] +
    widths.map((width) => border[`${place}Body`].repeat(width + 2)).join(border[`${place}Join`]) +
    border[`${place}Right`];
  const padded = (text: string, c: number): string => {
    const blanks = ' '.repeat(widths[c] - widthOfText(text));
    return columns[c].align === 'left' ? ` ${text}${blanks} ` : ` ${blanks}${text} `;
  };
  const [head, ...body] = lines.map(
    (cells) => border.bodyLeft + cells.map(padded).join(border.bodyJoin) + border.bodyRight,
  );
  const drawn = [across('top'), head, ...(body.length > 0 ? [across('join')] : []), ...body, across('bottom')];
  return `${drawn.join('\n')}\n`;
}

/** Most texts are plain, and need no search for wide characters. */
const widthOfText = (text: string): number => (/^[ -~µ±×–]*$/.test(text) ? text.length : stringWidth(text));

/** Width of the longest text of a column, in characters of the terminal. */
export function widthOf({ head, cells }: DrawnColumn): number {
  return cells.reduce((most, cell) => Math.max(most, widthOfText(cell)), widthOfText(head));
}
