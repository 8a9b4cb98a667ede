/** The answer as a terminal shows it, which is what the tutorials quote. */
import { formatShown } from '../../cli/print/format-report.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';

/** The last paragraph of `--format summary`: the headline, warnings, the table and its evidence, as in the panel. */
export function shownAnswer(report: ExperimentReport): string {
  const summary = formatShown('summary', { report, skipped: [] }, { colors: false, stdout: {} });
  return summary.trimEnd().split('\n\n').at(-1) as string;
}

/** The contents of the `text` blocks in a part of a page. */
export const shownBlocksOf = (markdown: string): string[] =>
  [...markdown.matchAll(/^```text\n(.*?)\n```$/gms)].map(([, block]) => block);
