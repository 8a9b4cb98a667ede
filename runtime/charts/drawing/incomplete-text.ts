/** The sentence below a table or figure that names or counts its incomplete runs. */
import type { ChartModel } from '../../api/report.ts';

/** More points are only counted. */
const MAX_NAMED = 3;

export interface IncompletePoint {
  /** Empty for the only point of an experiment. */
  readonly name: string;
  readonly outcome: string;
}

/** `Incomplete runs: lr = 1 (diverged); lr = 0.01 (3 of 10 reached the target).` Absent if the cells of `model` say it all. */
export function incompleteText(
  points: readonly IncompletePoint[],
  model?: ChartModel,
): { readonly incomplete: string } | undefined {
  const inCells = model?.kind === 'heatmap' ? model.summary?.outcomes?.flat().filter(Boolean) : undefined;
  if (points.length === 0 || points.length === inCells?.length) return undefined;
  if (points.length > MAX_NAMED) {
    const [outcome, ...others] = new Set(points.map((point) => point.outcome));
    return { incomplete: `Incomplete runs: ${points.length} points${others.length === 0 ? ` (${outcome})` : ''}.` };
  }
  const named = points.map(({ name, outcome }) => (name ? `${name} (${outcome})` : outcome));
  return { incomplete: `Incomplete runs: ${named.join('; ')}.` };
}
