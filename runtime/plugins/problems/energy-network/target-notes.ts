/** Warns if the grid or the base density does not fit the samples of a table, as without standardization or with outliers. */
import type { Note } from '../../../api/note.ts';
import { formatQuantity, warningNote } from '../../../base/index.ts';
import type { Shares } from '../../../training/index.ts';

/** The integral of the target over the grid may differ from 1 by this much. */
const MASS_TOLERANCE = 0.2;
/** In standard deviations of the base density. */
const MAX_RADIUS = 3;

export function notesOnTarget({ points, heights, shares }: Shares, base: number): readonly Note[] {
  const spacing = points[1][0] - points[0][0];
  const mass = heights.reduce((sum, height) => sum + Math.exp(height), 0) * spacing ** 2;
  if (Math.abs(mass - 1) > MASS_TOLERANCE) {
    const text = `a grid spacing of ${formatQuantity(spacing, '', 2)} does not resolve the target, so the loss and its exact gradient are wrong; standardize the columns, remove outliers, or increase \`grid\` or \`width\``;
    return [warningNote('energy/coarse-grid', text)];
  }
  const radius = points.reduce((sum, [u, v], i) => sum + shares[i] * Math.hypot(u, v), 0);
  if (radius <= MAX_RADIUS * base) return [];
  const text = `the samples lie at a mean distance of ${formatQuantity(radius, '', 2)} from the origin, outside the base density; standardize the columns, or increase \`base\``;
  return [warningNote('energy/narrow-base', text)];
}
