/** File formats for a single chart. */

import type { ChartModel } from '../../api/report.ts';
import { withoutEarlierRun } from '../drawing/without-earlier-run.ts';
import { chartCsv } from './chart-csv.ts';
import { chartsPdf } from './chart-pdf.ts';
import { chartSvg } from './chart-svg.ts';
import { COLUMN_WIDTHS } from './figure-size.ts';
import { summaryLatex } from './summary-latex.ts';
import { vegaLite } from './vega-lite.ts';

export interface ChartFormat {
  readonly name: string;
  /** File extension without a dot. */
  readonly extension: string;
  readonly summary: string;
  /** Whether it is a picture, which can have the width of a column of a paper. */
  readonly isPicture?: boolean;
  /** Absent for formats that only the panel can create. */
  readonly write?: (chart: ChartModel) => string;
}

const PNG: ChartFormat = {
  name: 'PNG',
  extension: 'png',
  summary: 'A picture of what is on the screen, or of the figure for a paper',
  isPicture: true,
};

export const CHART_FORMATS: readonly ChartFormat[] = [
  PNG,
  {
    name: 'SVG',
    extension: 'svg',
    summary: 'A drawing that stays sharp at any size, for papers and slides',
    isPicture: true,
    write: (chart) => `${chartSvg(chart, { isAlone: true })}\n`,
  },
  {
    name: 'PDF',
    extension: 'pdf',
    summary: 'The same drawing for LaTeX',
    isPicture: true,
    write: (chart) => chartsPdf([chart]),
  },
  { name: 'CSV', extension: 'csv', summary: 'The points of the chart as a table', write: chartCsv },
  {
    name: 'Vega-Lite',
    extension: 'vl.json',
    summary: 'A specification that contains its data, for notebooks and web pages',
    write: (chart) => `${JSON.stringify(vegaLite([chart], ''), null, 2)}\n`,
  },
];

/** A summary table can also be saved as LaTeX source. */
export function formatsOf(chart: ChartModel): readonly ChartFormat[] {
  if (chart.kind !== 'heatmap' || !chart.summary) return CHART_FORMATS;
  const { summary, value } = chart;
  const write = (): string => summaryLatex(chart, summary, value.label.replace(/\W/g, ''));
  return [
    ...CHART_FORMATS,
    { name: 'LaTeX source', extension: 'tex', summary: 'The table, for the package booktabs', write },
  ];
}

/** The widths in which a picture can be saved. A chart whose line sets a width has only this one. */
export function widthsOf(chart: ChartModel): readonly { name: string; summary: string; chart: ChartModel }[] {
  if (chart.width !== undefined) return [{ name: `${chart.width} cm`, summary: '', chart }];
  return [
    { name: 'For a screen', summary: '', chart },
    ...COLUMN_WIDTHS.map((width, i) => ({
      name: `${['One column', 'Two columns'][i]} of a paper`,
      summary: `${width} cm, with text of 8 pt`,
      chart: { ...chart, width },
    })),
  ];
}

/** The format for a file name; an image if the extension is unknown. */
export function formatOfFile(file: string, chart: ChartModel): ChartFormat {
  return formatsOf(chart).find(({ extension }) => file.endsWith(`.${extension}`)) ?? PNG;
}

export interface SaveChoice {
  readonly name: string;
  readonly summary: string;
  readonly format: ChartFormat;
  readonly model: ChartModel;
}

/**
 * What a dialog offers for a chart on the screen. If the chart shows an earlier run, a figure includes it only in the
 * last choices. A CSV file always equals the table of the chart.
 */
export function choicesToSave(onScreen: ChartModel): readonly SaveChoice[] {
  const figure = withoutEarlierRun(onScreen);
  const choices = formatsOf(figure).map((format) => ({
    name: format.name,
    summary: format.summary,
    format,
    model: format.extension === 'csv' ? onScreen : figure,
  }));
  const withEarlier = choices
    .filter(({ format, model }) => model !== onScreen && format.write)
    .map((choice) => ({ ...choice, name: `${choice.name} with the earlier run`, model: onScreen }));
  return [...choices, ...withEarlier];
}
