/** Draws a table with borders for the terminal. */
import pc from 'picocolors';
import stringWidth from 'string-width';
import { plainText } from '../../driver/plain-text.ts';
import { wrapText } from './wrap-text.ts';

export interface DrawnColumn {
  readonly head: string;
  readonly cells: readonly string[];
  readonly align: 'left' | 'right';
  /** Longer texts are wrapped at blanks to this width; without it, the column is as wide as its text. */
  readonly width?: number;
}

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
  const heads = columns.map(({ head }) => plainText(head));
  const rows = Array.from({ length: nRows }, (_, r) => columns.map(({ cells }) => plainText(cells[r])));
  const widths = columns.map(
    ({ width }, c) =>
      width || rows.reduce((most, cells) => Math.max(most, widthOfText(cells[c])), widthOfText(heads[c])),
  );
  const across = (place: string): string =>
    border[`${place}Left`] +
    widths.map((width) => border[`${place}Body`].repeat(width + 2)).join(border[`${place}Join`]) +
    border[`${place}Right`];
  const padded = (text: string, c: number, style: (text: string) => string): string => {
    const blanks = ' '.repeat(Math.max(widths[c] - widthOfText(text), 0));
    const styled = text && style(text);
    return columns[c].align === 'left' ? ` ${styled}${blanks} ` : ` ${blanks}${styled} `;
  };
  const drawRow = (cells: readonly string[], style: (text: string) => string = String): string[] => {
    const wrapped = cells.map((cell, c) => (columns[c].width ? wrapText(cell, widths[c]) : [cell]));
    const height = Math.max(1, ...wrapped.map((lines) => lines.length));
    return Array.from({ length: height }, (_, line) => {
      const texts = wrapped.map((lines, c) => padded(lines[line] ?? '', c, style));
      return border.bodyLeft + texts.join(border.bodyJoin) + border.bodyRight;
    });
  };
  const body = rows.flatMap((cells) => drawRow(cells));
  const drawn = [
    across('top'),
    ...drawRow(heads, bold),
    ...(nRows > 0 ? [across('join')] : []),
    ...body,
    across('bottom'),
  ];
  return `${drawn.join('\n')}\n`;
}

/** Most texts are plain, and need no search for wide characters. */
const widthOfText = (text: string): number => (/^[ -~µ±×–]*$/.test(text) ? text.length : stringWidth(text));

/** Width of the longest text of a column, in characters of the terminal. */
export function widthOf({ head, cells }: DrawnColumn): number {
  return cells.reduce((most, cell) => Math.max(most, widthOfText(cell)), widthOfText(head));
}
