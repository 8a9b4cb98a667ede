/** Draws a summary table with horizontal rules, as papers print it. */
import { type Drawing, type Shape, segment } from '../drawing/shape.ts';
import type { SummaryTable } from '../tables/summary-table.ts';
import { measure } from './text-width.ts';

/** px of a row, and on each side of a cell. */
const ROW = 22;
const PADDING = 8;

export const columnWidths = ({ rows }: SummaryTable): readonly number[] =>
  rows[0].map((_, c) => 2 * PADDING + rows.reduce((widest, row) => Math.max(widest, measure(row[c].text)), 0));

export function summaryShapes(table: SummaryTable): Drawing {
  let width = 0;
  const texts = columnWidths(table).flatMap((own, c) => {
    width += own;
    return table.rows.map(
      (row, r): Shape => ({
        text: row[c].text,
        at: [c === 0 ? PADDING : width - PADDING, (r + 0.5) * ROW],
        ink: 'text',
        baseline: 'middle',
        isBold: row[c].isBest,
        ...(c > 0 && { align: 'end' }),
      }),
    );
  });
  const height = table.rows.length * ROW;
  const rules = [0, ROW, ...table.groupStarts.map((row) => row * ROW), height].map((y) =>
    segment([0, y], [width, y], { ink: 'text', width: y > 0 && y < height ? 0.6 : 1.2 }),
  );
  return { width, height, shapes: [...rules, ...texts] };
}
