/** Maps the values of a heatmap to fractions of the colour ramp, and creates the ticks of its colour bar. */
import type { HeatmapModel } from '../../api/report.ts';
import { axisFormat } from '../../base/units/axis-format.ts';
import { roundTicks } from '../../base/units/ticks.ts';

export interface ColourScale {
  /** `loss`, `time [ms]`: with the unit of the ticks. */
  readonly title: string;
  /**
   * Fraction from the lowest to the highest value; `undefined` for missing values, and values that a logarithmic scale
   * cannot show.
   */
  share(value: number | null): number | undefined;
  /** At most `nMost` ticks in ascending order. */
  ticks(nMost: number): readonly { readonly share: number; readonly label: string }[];
  /** The lowest and the highest value; absent without values. */
  readonly range?: readonly [number, number];
  /** Whether some cells have no colour. */
  readonly hasGaps: boolean;
}

export function colourScale(model: Pick<HeatmapModel, 'value' | 'cells' | 'facets'>): ColourScale {
  const { value } = model;
  const cells = model.facets?.plots.flatMap((plot) => plot.cells) ?? model.cells;
  const isLog = value.scale === 'log';
  const isOn = (cell: number | null): cell is number => cell !== null && Number.isFinite(cell) && (!isLog || cell > 0);
  const [lower, upper] = [value.limits?.min ?? null, value.limits?.max ?? null];
  const limited = (cell: number): number => Math.min(Math.max(cell, lower ?? cell), upper ?? Number.POSITIVE_INFINITY);
  const values = [...cells.flat(), lower, upper].filter(isOn).map(limited);
  const min = values.reduce((least, cell) => Math.min(least, cell), Number.POSITIVE_INFINITY);
  const max = values.reduce((most, cell) => Math.max(most, cell), Number.NEGATIVE_INFINITY);
  const format = axisFormat(value, values);
  const place = isLog ? Math.log : (cell: number) => cell;
  // A single value gets the middle colour.
  const shareOf = (cell: number) => (min < max ? (place(cell) - place(min)) / (place(max) - place(min)) : 0.5);
  return {
    title: format.title,
    ...(values.length > 0 && { range: [min, max] }),
    hasGaps: cells.some((row) => row.some((cell) => !isOn(cell))),
    share: (cell) => (isOn(cell) ? shareOf(limited(cell)) : undefined),
    ticks(nMost) {
      if (values.length === 0) return [];
      const [from, to] = [min / format.factor, max / format.factor];
      const drawn = min < max ? roundTicks(from, to, nMost, format.ticks) : [from];
      return drawn.map((tick) => ({ share: shareOf(tick * format.factor), label: format.tick(tick) }));
    },
  };
}
