/** The sentence below a table or figure that names its incomplete runs. */
import type { ChartModel } from '../../api/report.ts';

const MAX_NAMED = 8;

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
  const named = points.slice(0, MAX_NAMED).map(({ name, outcome }) => (name ? `${name} (${outcome})` : outcome));
  const more = points.length > MAX_NAMED ? `; and ${points.length - MAX_NAMED} more` : '';
  return { incomplete: `Incomplete runs: ${named.join('; ')}${more}.` };
}
