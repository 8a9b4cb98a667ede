/** Prints explained points: their sentences, bar charts on one scale, and limiting cables. */
import path from 'node:path';
import stringWidth from 'string-width';
import { plainText } from '../../driver/plain-text.ts';
import type { ExplainedPoint, ExplainedPoints } from '../../runtime/api/explanation.ts';
import { BARS_TITLE, type ChangeBar, changeBars } from '../../runtime/report/explanation/change-bars.ts';
import { cableFacts, limitingCables, shortName, timeText } from '../../runtime/report/explanation/words.ts';
import { bar } from '../text-charts/draw-bars.ts';
import { wrapText } from './wrap-text.ts';

const MAX_WIDTH = 110;
/** Columns for the time and the effect behind a bar. */
const VALUE_WIDTH = 30;
const MAX_LISTED = 8;

const withoutBackticks = (text: string): string => plainText(text).replaceAll('`', '');

/** `columns` is the width of a terminal. Without one, paragraphs are not wrapped. */
export function formatExplanation(
  { experiment, points, comparison }: ExplainedPoints,
  file: string,
  columns?: number,
): string {
  const width = Math.min(MAX_WIDTH, columns || MAX_WIDTH);
  const paragraph = (text: string): string => wrapText(plainText(text), columns ? width : Infinity).join('\n');
  const drawBar = createBarPrinter(points.flatMap(changeBars), width);
  const sections = points.flatMap((one) => [
    plainText(
      `${experiment}, point ${one.point}${one.label && ` (${one.label})`}: ${one.algorithm} on ${one.topology}, fidelity ${one.engine}`,
    ),
    paragraph(one.text),
    one.changes.length > 0 && [`${BARS_TITLE}:`, ...changeBars(one).map(drawBar)].join('\n'),
    listCables(one, file),
  ]);
  return [comparison && paragraph(comparison), ...sections].filter(Boolean).join('\n\n');
}

function createBarPrinter(all: readonly ChangeBar[], width: number): (one: ChangeBar) => string {
  const labelWidth = Math.max(...all.map(({ label }) => stringWidth(withoutBackticks(label))));
  const scale = Math.max(10, width - labelWidth - VALUE_WIDTH) / Math.max(...all.map(({ time }) => time));
  return ({ label, time, effect }) => {
    const name = withoutBackticks(label);
    const padding = ' '.repeat(labelWidth - stringWidth(name));
    return `  ${name}${padding} ${bar(scale * time)} ${timeText(time)}${effect && `, ${effect}`}`;
  };
}

function listCables(point: ExplainedPoint, file: string): string {
  const cables = limitingCables(point);
  if (cables.length === 0) return '';
  const lines = cables.slice(0, MAX_LISTED).map((cable) => {
    const { source } = cable;
    const place = source ? ` (${source.file ? path.join(path.dirname(file), source.file) : file}:${source.line})` : '';
    return withoutBackticks(`  ${shortName(cable)}: ${cableFacts(cable)}${place}`);
  });
  const rest = cables.length > MAX_LISTED ? [`  and ${cables.length - MAX_LISTED} more; --format json lists all`] : [];
  return ['Limiting cables, in their busier direction:', ...lines, ...rest].join('\n');
}
