/** Identifies the point of a row, regardless of its seed. */
import type { ExperimentReport } from '../../api/report.ts';

export const pointKey = (row: ExperimentReport['rows'][number], axes: ExperimentReport['axes']): string =>
  JSON.stringify(axes.map(({ name }) => (name === 'seed' ? null : row[name])));
