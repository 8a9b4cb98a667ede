/** The answer of a search as text: the best points, what mattered, and how to see all runs. */

import { plainText } from '../../driver/plain-text.ts';
import type { Answer, ExperimentReport } from '../../runtime/api/report.ts';
import { answersOfSearches, statesBestPoint } from '../../runtime/charts/drawing/search-answer.ts';
import { isSummary } from '../../runtime/charts/tables/summary-table.ts';
import { formatTable, type TableOptions } from './format-table.ts';

/** A best point that is part of `said` is not repeated. */
export function formatSearches(report: ExperimentReport, options: TableOptions, said?: Answer): string {
  const answers = answersOfSearches(report);
  // A summary table compares the searches, so that one line for each is enough.
  if (answers.length > 1 && report.charts.some(isSummary)) {
    const lines = answers.map(({ best, tried }) => `best: ${plainText(best.replaceAll('`', ''))}; ${tried}\n`);
    // That table has standard deviations of the same means.
    const hasIntervals = report.searches?.some(({ best }) => best[0]?.fresh?.intervals?.some(Boolean));
    return `${lines.join('')}${hasIntervals ? 'In these lines, ± is the 95 % confidence interval of the mean.\n' : ''}`;
  }
  return answers
    .map(({ best, mattered, tried, columns, rows }) => {
      const table = rows.length > 1 ? formatTable({ ...report, axes: columns, metrics: [], rows }, options) : '';
      const shares = mattered === undefined ? '' : `importance of the settings: ${mattered}\n`;
      const isSaid = answers.length === 1 && statesBestPoint(said);
      const head = isSaid ? '' : `best: ${plainText(best.replaceAll('`', ''))}\n`;
      return `${head}${table}${shares}${tried}\n`;
    })
    .join('\n');
}
