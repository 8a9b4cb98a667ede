/** Renders a chart as PNG at twice the screen resolution, with background, title and legend. */

import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { type LegendEntry, levelLegend, SAMPLE, seriesLegend } from '../../../runtime/charts/drawing/legend.ts';
import { unicodeText } from '../../../runtime/charts/drawing/text-spans.ts';
import { wrappedText } from '../../../runtime/charts/drawing/wrapped-text.ts';
import type { Theme } from '../theme.ts';
import type { Titles } from './axis-titles.ts';
import { paintShapes, paintText } from './paint-shapes.ts';

export const IMAGE_RATIO = 2;

/** In px: around the image, and between its parts. */
const MARGIN = 20;
const GAP = 10;

export interface ChartImage {
  readonly title: string;
  /** Size of the chart alone in px. */
  readonly width: number;
  readonly height: number;
  readonly theme: Theme;
  /** The series in the legend; `undefined` for charts without one. */
  readonly legend?: SeriesChartModel;
  readonly titles: Titles;
  /** Written below the chart. */
  readonly note?: string;
  /** Paints the chart at the origin of the scaled context. */
  paint(context: CanvasRenderingContext2D): void;
}

/** Returns the PNG in Base64. */
export function chartImage(image: ChartImage): string {
  const { width, height, theme, title } = image;
  const titleHeight = title ? Math.round(theme.fontSize * 1.4) + GAP : 0;
  const rows = image.legend ? legendRows(image.legend, theme, width) : [];
  const legendHeight = rows.length > 0 ? rows.length * rowHeight(theme) + GAP : 0;
  const above = wrapped(image.titles.up, theme, width * (image.titles.colour ? 0.6 : 1));
  const below = [image.titles.along, image.note ?? ''].flatMap((text) => wrapped(text, theme, width));
  const aboveHeight = above.length * rowHeight(theme);
  const belowHeight = below.length * rowHeight(theme);
  const all = height + titleHeight + legendHeight + aboveHeight + belowHeight + 2 * MARGIN;
  const { canvas, context } = createCanvas(width + 2 * MARGIN, all);
  context.fillStyle = theme.background;
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.translate(MARGIN, MARGIN);
  context.textBaseline = 'top';
  if (title) {
    context.fillStyle = theme.foreground;
    context.font = `600 ${theme.fontSize * 1.15}px ${theme.fontFamily}`;
    context.fillText(unicodeText(title), 0, 0, width);
    context.translate(0, titleHeight);
  }
  rows.forEach((row, index) => {
    for (const entry of row) paintEntry(context, entry, index * rowHeight(theme), theme);
  });
  context.translate(0, legendHeight);
  context.font = legendFont(theme);
  context.fillStyle = theme.foreground;
  for (const [i, line] of above.entries()) paintText(context, line, [0, i * rowHeight(theme)]);
  context.textAlign = 'right';
  if (image.titles.colour) context.fillText(image.titles.colour, width, 0, width * 0.4);
  const foot = aboveHeight + height + 4;
  for (const [i, line] of below.entries()) paintText(context, line, [width / 2, foot + i * rowHeight(theme)], 0.5);
  context.textAlign = 'left';
  context.translate(0, aboveHeight);
  image.paint(context);
  return canvas.toDataURL('image/png').slice('data:image/png;base64,'.length);
}

/** Creates a canvas at twice the resolution; sizes are in px. */
function createCanvas(width: number, height: number) {
  const canvas = document.createElement('canvas');
  canvas.width = Math.ceil(width * IMAGE_RATIO);
  canvas.height = Math.ceil(height * IMAGE_RATIO);
  const context = canvas.getContext('2d')!;
  context.scale(IMAGE_RATIO, IMAGE_RATIO);
  return { canvas, context };
}

interface PlacedEntry extends LegendEntry {
  readonly x: number;
}

/** Wraps a text at blanks. */
function wrapped(text: string, theme: Theme, width: number): readonly string[] {
  const { context } = createCanvas(1, 1);
  context.font = legendFont(theme);
  return wrappedText(text, width, (line) => context.measureText(unicodeText(line)).width);
}

/** Arranges legend entries in rows. */
function legendRows(model: SeriesChartModel, theme: Theme, width: number) {
  const { context } = createCanvas(1, 1);
  context.font = legendFont(theme);
  const rows: PlacedEntry[][] = [];
  let x = Number.POSITIVE_INFINITY;
  const series = seriesLegend(model);
  const levels = levelLegend(model).map((entry, i) =>
    i === 0 ? { ...entry, label: `${model.contours?.value.label}: ${entry.label}` } : entry,
  );
  for (const entry of [...series, ...levels]) {
    const room = SAMPLE.width + 8 + context.measureText(unicodeText(entry.label)).width;
    if (x + room > width) {
      rows.push([]);
      x = 0;
    }
    rows[rows.length - 1].push({ ...entry, x });
    x += room + 18;
  }
  return rows;
}

function paintEntry(context: CanvasRenderingContext2D, { label, sample, x }: PlacedEntry, y: number, theme: Theme) {
  context.save();
  context.translate(x, y);
  context.font = legendFont(theme);
  context.fillStyle = theme.foreground;
  paintText(context, label, [SAMPLE.width + 8, 0]);
  context.translate(0, (theme.fontSize - SAMPLE.height) / 2);
  paintShapes(context, sample, theme);
  context.restore();
}

const legendFont = (theme: Theme) => `${theme.fontSize}px ${theme.fontFamily}`;
const rowHeight = (theme: Theme) => Math.round(theme.fontSize * 1.6);
