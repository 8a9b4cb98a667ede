/** Draws a heatmap as text; darker characters are larger values. */
import stringWidth from 'string-width';
import type { ChartModelAxis, HeatmapModel, SeriesChartModel } from '../../runtime/api/report.ts';
import { shownValue } from '../../runtime/base/expr/shown-value.ts';
import { axisTitle } from '../../runtime/base/units/axis-format.ts';
import { distinctLabels } from '../../runtime/base/units/distinct-digits.ts';
import { commonUnit, shownUnit } from '../../runtime/base/units/format.ts';
import { colourScale } from '../../runtime/charts/drawing/colour-scale.ts';
import { isOmitted } from '../../runtime/charts/drawing/log-scale.ts';
import { unicodeText } from '../../runtime/charts/drawing/text-spans.ts';

const SHADES = ['·', '░', '▒', '▓', '█'];
const WIDEST = 100;

const titleOf = (axis: ChartModelAxis): string => unicodeText(axisTitle(axis));

export type Field = Pick<HeatmapModel, 'x' | 'y' | 'value' | 'cells'>;

/** The grid of values behind contours; `undefined` if the chart does not contain it. */
export function fieldOf({ x, y, contours }: SeriesChartModel): Field | undefined {
  const heights = contours?.heights?.filter(([right, up]) => !isOmitted(right, x) && !isOmitted(up, y));
  if (!contours || !heights) return undefined;
  const ascending = (values: readonly number[]) => [...new Set(values)].sort((a, b) => a - b);
  const xs = ascending(heights.map(([right]) => right));
  const ys = ascending(heights.map(([, up]) => up));
  const cells = ys.map(() => xs.map((): number | null => null));
  for (const [right, up, height] of heights) cells[ys.indexOf(up)][xs.indexOf(right)] = height;
  return { x: { ...x, values: xs }, y: { ...y, values: ys }, value: contours.value, cells };
}

export function drawField(field: Field, width: number): string[] {
  const { x, y, value, cells } = field;
  const { range = [], share, hasZero } = colourScale(field);
  const shade = (cell: number | null): string => {
    const at = share(cell);
    return at === undefined ? ' ' : SHADES[Math.min(SHADES.length - 1, Math.floor(at * SHADES.length))];
  };
  const labels = distinctLabels(
    y.values.map((one) => shownValue(one, y)),
    shownUnit(y),
  );
  const margin = labels.reduce((most, label) => Math.max(most, stringWidth(label)), 0);
  const room = Math.min(WIDEST, width) - margin - 3;
  const size = Math.max(1, Math.min(6, Math.floor(room / Math.max(1, x.values.length))));
  const rows = cells.map((row, r) => {
    const label = labels[r];
    const text = row.map((cell) => shade(cell).repeat(size)).join('');
    return `${' '.repeat(margin - stringWidth(label))}${label} │${text}`.trimEnd();
  });
  // Numbers increase upwards, labels go downwards as in a table.
  if (y.values.every((at) => typeof at === 'number')) rows.reverse();
  const blank = ' '.repeat(margin + 1);
  const columns = size * x.values.length;
  const [first = '', last = ''] = distinctLabels(
    [x.values[0] ?? '', x.values.at(-1) ?? ''].map((one) => shownValue(one, x)),
    shownUnit(x),
  );
  const gap = Math.max(1, columns - stringWidth(first) - stringWidth(last));
  const ends = [...new Set(range)];
  const ramp = distinctLabels(ends, commonUnit(value, ends)).map((label, i) => `${shade(ends[i])} ${label}`);
  const key = [hasZero && `${shade(0)} 0`, ramp.join(' to ')].filter(Boolean).join(', ');
  return [
    `${blank}${titleOf(y)}`,
    ...rows,
    `${blank}└${'─'.repeat(columns)}`,
    `${blank} ${first}${' '.repeat(gap)}${last}   ${titleOf(x)}`,
    ...(key ? [`  ${titleOf(value)}: ${key}`] : []),
  ];
}
