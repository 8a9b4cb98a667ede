/** Identifies the point of a row, regardless of its seed. */
import type { Cell, ExperimentReport } from '../../api/report.ts';

export const pointKey = (row: ExperimentReport['rows'][number], axes: ExperimentReport['axes']): string =>
  JSON.stringify(axes.map(({ name }) => (name === 'seed' ? null : row[name])));

/** Whether the row has all of these axis values. */
export const hasAxisValues = (row: Readonly<Record<string, Cell>>, values: Readonly<Record<string, Cell>>): boolean =>
  Object.entries(values).every(([name, value]) => (row[name] ?? null) === value);
