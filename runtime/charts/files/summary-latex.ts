/** Writes summary tables for the LaTeX package `booktabs`. */
import type { ExperimentReport, HeatmapModel, TableSummary } from '../../api/report.ts';
import { latexText } from '../../base/text/latex-text.ts';
import { summaryOfRows } from '../build/summary.ts';
import { FORMULA, spansOf, unicodeText } from '../drawing/text-spans.ts';
import { isSummary, type SummaryCell, summaryTable } from '../tables/summary-table.ts';
import { markUnfinished } from './mark-unfinished.ts';
import { columnWidths } from './summary-shapes.ts';

/** px of the layout that fill one column of a paper with two, in a font of 9 pt. */
const ONE_COLUMN = 310;

/** The tables of a report, or one of its main metric if it has none. */
export function reportLatex(report: ExperimentReport): string {
  const own = report.charts.filter(isSummary);
  const name = report.experiment.replace(/\W/g, '');
  const tables = (own.length > 0 ? own : [summaryOfRows(report)]).map((model, i) => {
    const label = i === 0 ? name : `${name}-${i + 1}`;
    return model.summary && summaryLatex(markUnfinished(model, report), model.summary, label);
  });
  return tables.join('\n');
}

export function summaryLatex(model: HeatmapModel, summary: TableSummary, label: string): string {
  const table = summaryTable(model, summary);
  const cell = ({ text, isBest }: SummaryCell): string =>
    isBest ? `\\textbf{\\boldmath ${latexLabel(text)}}` : latexLabel(text);
  const [head, ...body] = table.rows.flatMap((row, r) => [
    ...(table.groupStarts.includes(r) ? ['    \\midrule'] : []),
    `    ${row.map(cell).join(' & ')} \\\\`,
  ]);
  const float = columnWidths(table).reduce((a, b) => a + b) > ONE_COLUMN ? 'table*' : 'table';
  // The note already names the quantity.
  const title = model.title === model.value.label ? '' : model.title;
  const caption = [title.replace(/[^.!?]$/u, '$&.'), table.note].map(latexLabel).join(' ').trim();
  const lines = [
    '% Needs \\usepackage{booktabs}.',
    `\\begin{${float}}[t]`,
    '  \\centering\\small',
    `  \\caption{${caption}}`,
    `  \\label{tab:${label}}`,
    '  \\smallskip',
    `  \\begin{tabular}{l${'r'.repeat(table.rows[0].length - 1)}}`,
    '    \\toprule',
    head,
    '    \\midrule',
    ...body,
    '    \\bottomrule',
    '  \\end{tabular}',
    `\\end{${float}}`,
  ];
  return `${lines.join('\n')}\n`;
}

/** Formulas are written from their spans, so that no command of a label reaches the output. */
function latexLabel(label: string): string {
  const parts = label.split(new RegExp(`(${FORMULA.source})`)).flatMap((part) => {
    const escaped = unicodeText(part) === part ? latexText : withVariables;
    return spansOf(part).map(({ text, scripts }) =>
      [...scripts].reduceRight(
        (inner, script) => `\\text${script === '^' ? 'super' : 'sub'}script{${inner}}`,
        escaped(text),
      ),
    );
  });
  return parts.join('');
}

/** In a formula, single letters are italic. */
const withVariables = (text: string): string =>
  text
    .split(/(\b[a-zA-Z]\b\p{M}?)/u)
    .map((part, i) => (i % 2 === 0 ? latexText(part) : `\\textit{${latexText(part)}}`))
    .join('');
