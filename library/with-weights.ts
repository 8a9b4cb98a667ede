/** Adds the file of each run's saved weights to the rows of a report. */
import type { ExperimentReport } from '../runtime/api/report.ts';
import type { RunRecord } from '../runtime/api/run.ts';
import { savedWeightsFile } from '../runtime/base/notes/saved-weights-file.ts';
import { SEED } from '../runtime/report/table/rows.ts';

const COLUMN = 'weightsFile';

export function rowsWithWeights({ rows }: ExperimentReport, records: readonly RunRecord[]): ExperimentReport['rows'] {
  const firstSeed = records.find((record) => record.type === 'header')?.seed ?? 0;
  const saved = records.flatMap((record) => {
    if (record.type !== 'summary' || record.isFresh) return [];
    const file = savedWeightsFile(record);
    return file === undefined
      ? []
      : [{ file, axes: Object.entries({ ...record.axes, [SEED]: firstSeed + record.repeat }) }];
  });
  if (saved.length === 0) return rows;
  return rows.map((row) => {
    const own = saved.find(({ axes }) => axes.every(([name, value]) => !(name in row) || row[name] === value));
    return { [COLUMN]: own?.file ?? null, ...row };
  });
}
