/** A grid point between two gaps lies in no area with contours, so its value is written at its position. */
import type { SeriesChartModel } from '../../api/report.ts';
import { shortCell } from './format-cell.ts';
import { isDrawn, isOmitted } from './log-scale.ts';
import type { Plot } from './plot.ts';
import type { Label } from './shape.ts';

export function isolatedHeights(model: SeriesChartModel, plot: Plot): readonly Label[] {
  if (!model.contours?.heights) return [];
  const { heights, value } = model.contours;
  const [xs, ys] = [0, 1].map((axis) => [...new Set(heights.map((point) => point[axis]))].sort((a, b) => a - b));
  const drawn = heights.filter(([x, y, height]) => isDrawn({ x, y }, model) && !isOmitted(height, value));
  const filled = new Set(drawn.map(([x, y]) => `${x} ${y}`));
  const has = (column: number, row: number): boolean => filled.has(`${xs[column]} ${ys[row]}`);
  return drawn.flatMap(([x, y, height]): Label[] => {
    const column = xs.indexOf(x);
    const row = ys.indexOf(y);
    if ((has(column - 1, row) || has(column + 1, row)) && (has(column, row - 1) || has(column, row + 1))) return [];
    const inside = { ...(column > 0 && { align: 'end' as const }), ...(row === 0 && { baseline: 'bottom' as const }) };
    return [{ text: shortCell(height, value.unit), at: [plot.x(x), plot.y(y)], ink: 'text', ...inside }];
  });
}
