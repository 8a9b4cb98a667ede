/**
 * Draws stacked bars: a horizontal bar per position, with its label and its sum above it, and limits as lines across.
 */
import type { SeriesChartModel } from '../../api/report.ts';
import { chartScale } from '../../base/units/chart-scale.ts';
import { formatQuantity, shownUnit } from '../../base/units/format.ts';
import { styleOf } from './chart-forms.ts';
import { hatchedBar } from './marks.ts';
import type { Plot } from './plot.ts';
import { type Drawing, type Rectangle, type Shape, segment } from './shape.ts';
import { timelineDrawing } from './timeline-rows.ts';
import { wrappedText } from './wrapped-text.ts';

export interface Stack {
  readonly label: string;
  /** `series` is an index. */
  readonly parts: readonly { readonly series: number; readonly value: number }[];
  readonly limits: Stack['parts'];
  readonly sum: number;
  /** The ends of the error bar of a chart with one series; otherwise empty. */
  readonly band: readonly number[];
}

/** One per position. */
export function stacksOf({ series }: SeriesChartModel): readonly Stack[] {
  const places = new Set(series.flatMap(({ points }) => points.map(({ x }) => x)));
  return [...places].map((place) => {
    const valuesOf = (role: 'reference' | undefined) =>
      series.flatMap((one, index) => {
        const value = one.points.find(({ x }) => x === place)?.y ?? 0;
        return one.role === role && value > 0 ? [{ series: index, value }] : [];
      });
    const parts = valuesOf(undefined);
    const sum = parts.reduce((all, { value }) => all + value, 0);
    const { low, high } = (series.length === 1 && series[0].points.find(({ x }) => x === place)) || {};
    const band =
      low === undefined || high === undefined
        ? []
        : [Math.max(0, low), Math.min(high, series[0].bandLimits?.max ?? high)];
    return { label: String(place), parts, limits: valuesOf('reference'), sum, band };
  });
}

export interface StackedDrawing extends Drawing {
  /** Where each part is, with its name and value, and the label of its bar. */
  readonly parts: readonly { readonly box: Rectangle; readonly text: string; readonly place: string }[];
  /** The value on the axis at a horizontal position in px. */
  valueAt(x: number): number;
}

/** px */
const BAR = { alone: 18, several: 16 } as const;
const GAP = 8;
/** A limit stands out of its bar by so much. */
const OVERHANG = 4;
const TICK_ROOM = 70;

function errorBar([left, right]: readonly number[], y: number): readonly Shape[] {
  const stroke = { ink: 'text', width: 1.5 } as const;
  const caps = [left, right].map((x) => segment([x, y - OVERHANG], [x, y + OVERHANG], stroke));
  return [segment([left, y], [right, y], stroke), ...caps];
}

export function stackedBars(
  model: SeriesChartModel,
  width: number,
  { measure, line }: Pick<Plot, 'measure' | 'line'>,
): StackedDrawing {
  if (model.timeline) return timelineDrawing(model, width, { measure, line });
  const stacks = stacksOf(model);
  const text = (value: number): string => formatQuantity(value, shownUnit(model.y), 3);
  const ends = stacks.flatMap(({ sum, limits, band }) => [sum, ...band, ...limits.map(({ value }) => value)]);
  const { range } = model.y;
  const [least, most] = range ?? [Math.min(0, ...ends), Math.max(0, ...ends)];
  const scale = chartScale(model.y, [least, most]);
  const room = width - 2 - Math.max(0, ...stacks.map(({ sum }) => measure(text(sum)))) - GAP;
  const xOf = (value: number): number => 1 + Math.min(1, Math.max(0, scale.share(value))) * room;
  const valueAt = (x: number): number => least + Math.min(1, Math.max(0, (x - 1) / room)) * (most - least);
  const height = stacks.length === 1 ? BAR.alone : BAR.several;
  const shapes: Shape[] = [];
  const boxes: StackedDrawing['parts'][number][] = [];
  let top = 0;
  for (const { label, parts, limits, sum, band } of stacks) {
    for (const row of wrappedText(label, width, measure)) {
      shapes.push({ text: row, at: [0, top], ink: 'text' });
      top += line;
    }
    top += label === '' ? OVERHANG : 1;
    let before = 0;
    for (const { series, value } of parts) {
      const box = { x: xOf(before), y: top, width: xOf(before + value) - xOf(before), height };
      const title = `${model.series[series].name}: ${text(value)}, ${Number(((100 * value) / sum).toPrecision(2))} %`;
      const inner = { ...box, width: Math.max(0, box.width - 2) };
      before += value;
      if (box.width === 0) continue;
      shapes.push(...hatchedBar(inner, styleOf(model, model.series[series], series), title));
      boxes.push({ box, text: title, place: label });
    }
    for (const { series, value } of limits) {
      if (value < least || value > most) continue;
      const dash = styleOf(model, model.series[series], series).line?.dash;
      const stroke = { ink: 'text', width: 2, dash } as const;
      shapes.push(segment([xOf(value), top - OVERHANG], [xOf(value), top + height + OVERHANG], stroke));
    }
    if (band.length > 0) shapes.push(...errorBar(band.map(xOf), top + height / 2));
    // The sum stands behind a limit that would cross it.
    const crossing = limits.map(({ value }) => xOf(value)).filter((x) => x < xOf(sum) + measure(text(sum)) + GAP);
    const at = [Math.max(xOf(sum), ...band.map(xOf), ...crossing) + GAP / 2, top + height / 2] as const;
    shapes.push({ text: text(sum), at, ink: 'text', baseline: 'middle' });
    top += height + GAP;
  }
  // The legend has the values of a single bar.
  if (stacks.length === 1 && !range) return { width, height: top - GAP + OVERHANG, shapes, parts: boxes, valueAt };
  const axis = { ink: 'axis', width: 1 } as const;
  shapes.push(segment([1, top], [1 + room, top], axis));
  for (const { share, label } of scale.ticks(Math.max(2, Math.floor(room / TICK_ROOM)))) {
    const x = 1 + share * room;
    shapes.push(segment([x, top], [x, top + 4], axis));
    shapes.push({ text: label, at: [x, top + 6], ink: 'faint', ...(share > 0 && { align: 'middle' as const }) });
  }
  shapes.push({ text: scale.title, at: [1 + room / 2, top + 6 + line], ink: 'text', align: 'middle' });
  return { width, height: top + 8 + 2 * line, shapes, parts: boxes, valueAt };
}
