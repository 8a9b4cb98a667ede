/** Maps the values of a heatmap to fractions of the colour ramp, and creates the ticks of its colour bar. */
import type { HeatmapModel } from '../../api/report.ts';
import { extent } from '../../base/numbers/extent.ts';
import { compareWithinRounding } from '../../base/numbers/rounding.ts';
import { axisFormat } from '../../base/units/axis-format.ts';
import { axisTicks } from '../../base/units/axis-ticks.ts';
import { isOmitted } from './log-scale.ts';

export interface ColourScale {
  /** `loss`, `time [ms]`: with the unit of the ticks. */
  readonly title: string;
  /**
   * Fraction from the lowest to the highest value; `undefined` for missing values, and negative values on a logarithmic
   * scale.
   */
  share(value: number | null): number | undefined;
  /** At most `nMost` ticks in ascending order. */
  ticks(nMost: number): readonly { readonly share: number; readonly label: string }[];
  /** The lowest and the highest value; absent without values. A logarithmic scale has only positive ones here. */
  readonly range?: readonly [number, number];
  /** Whether the lowest colour of a logarithmic scale is set aside for 0. */
  readonly hasZero: boolean;
  /** Whether all values have one colour. */
  readonly isConstant: boolean;
  /** Whether some cells have no colour. */
  readonly hasGaps: boolean;
  /** Whether some of these cells have a negative value, which a logarithmic scale omits. */
  readonly hasOmitted: boolean;
}

/** The part of the ramp between 0 and the smallest positive value of a logarithmic scale. */
const ZERO_SHARE = 0.2;

export interface ColouredCells extends Pick<HeatmapModel, 'value' | 'cells' | 'facets'> {
  /** For one heatmap of a grid: the cells of all of them, which share the scale. */
  readonly cellsOfGrid?: HeatmapModel['cells'];
}

export const allCells = ({ cells, facets, cellsOfGrid }: ColouredCells): HeatmapModel['cells'] =>
  cellsOfGrid ?? facets?.plots.flatMap((plot) => plot.cells) ?? cells;

export function colourScale(model: ColouredCells): ColourScale {
  const { value } = model;
  const cells = allCells(model).flat();
  const isLog = value.scale === 'log';
  const hasColour = (cell: number | null): cell is number =>
    cell !== null && Number.isFinite(cell) && !isOmitted(cell, value);
  const isOn = (cell: number | null): cell is number => hasColour(cell) && !(isLog && cell === 0);
  const [lower, upper] = [value.limits?.min ?? null, value.limits?.max ?? null];
  const limited = (cell: number): number => Math.min(Math.max(cell, lower ?? cell), upper ?? Number.POSITIVE_INFINITY);
  const values = [...cells, lower, upper].filter(isOn).map(limited);
  const [min, max] = extent(values);
  const hasRange = compareWithinRounding(min, max) < 0;
  const hasZero = isLog && cells.includes(0);
  const format = axisFormat(value, values);
  const place = isLog ? Math.log : (cell: number) => cell;
  const shareOf = (cell: number): number => {
    // A single value gets the middle colour.
    if (!hasRange) return hasZero ? 1 : 0.5;
    const share = (place(cell) - place(min)) / (place(max) - place(min));
    return hasZero ? ZERO_SHARE + (1 - ZERO_SHARE) * share : share;
  };
  return {
    title: format.title,
    ...(values.length > 0 && { range: [min, hasRange ? max : min] }),
    hasZero,
    isConstant: !hasRange && !hasZero,
    hasGaps: !cells.every(hasColour),
    hasOmitted: cells.some((cell) => cell !== null && isOmitted(cell, value)),
    share: (cell) => (isOn(cell) ? shareOf(limited(cell)) : cell === 0 ? 0 : undefined),
    ticks: (nMost) => [
      ...(hasZero ? [{ share: 0, label: '0' }] : []),
      ...(values.length > 0 ? axisTicks(format, min, max, nMost) : []).map((tick) => ({
        share: shareOf(tick.value),
        label: tick.label,
      })),
    ],
  };
}
