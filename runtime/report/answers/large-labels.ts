/** Names the remedy if runs have diverged on labels in everyday units. */
import type { ExperimentReport } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import { withSentences } from '../../base/notes/answer.ts';
import { LARGE_LABELS } from '../../base/notes/data-note.ts';
import { warningNote } from '../../base/notes/note.ts';
import { rounded } from './words.ts';

export function withLargeLabels(report: ExperimentReport, records: readonly RunRecord[]): ExperimentReport {
  // Tuning tries rates that are too large on any labels.
  const entries = report.comparison?.criteria[0].conditions.flatMap(({ ranking }) => ranking) ?? [];
  if (entries.length > 0 && entries.every(({ tuned, shortfall }) => tuned && !shortfall)) return report;
  const size = records
    .flatMap((record) => (record.type === 'summary' && record.metrics.diverged && record.structuredNotes) || [])
    .find(({ code }) => code === LARGE_LABELS)?.data?.size;
  if (typeof size !== 'number' || !report.answer) return report;
  const text = `Labels of about ${rounded(size)} can make runs diverge; try \`labels: standardized\` in \`fromCsv\`.`;
  return { ...report, answer: withSentences(report.answer, [warningNote(LARGE_LABELS, text, { size })]) };
}
