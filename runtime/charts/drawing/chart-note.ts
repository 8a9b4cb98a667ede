/** The text with a chart that explains its bands, and its missing or moved marks. */
import type { ChartModel } from '../../api/report.ts';
import { extent } from '../../base/numbers/extent.ts';
import { equalWithinRounding } from '../../base/numbers/rounding.ts';
import { formatQuantity, shownUnit, withCommas } from '../../base/units/format.ts';
import { isOutOfView } from './out-of-view.ts';
import { unreachedText } from './unreached-text.ts';
import { valueCounts } from './value-counts.ts';

/** Empty if there is nothing to explain. */
export function chartNote(model: ChartModel): string {
  // The note of a summary table is a part of the table.
  if (model.kind === 'heatmap' && model.summary) return '';
  return joined([model.caption, plotNote(model), model.incomplete, valuesNote(model)]);
}

/** The part that each plot of a grid has for itself. */
export function plotNote(model: ChartModel): string {
  if (model.kind === 'heatmap' || model.facets) return '';
  return joined([model.note ?? (!model.incomplete && unreachedText(model))]);
}

/** The part about values that are moved or left out. */
export function valuesNote(model: ChartModel): string {
  const { nZeros, nNegative } = valueCounts(model);
  const zeros = (n: number, where: string): string | false =>
    n > 0 && `${n === 1 ? 'A value of 0 is' : `${withCommas(n)} values of 0 are`} drawn at the ${where}.`;
  const form = model.kind !== 'heatmap' && model.isStacked ? 'in stacked bars' : 'on a logarithmic scale';
  return joined([
    isOutOfView(model) && 'No current results lie in the visible range.',
    zeros(nZeros.y, 'lower edge of the logarithmic axis'),
    zeros(nZeros.x, 'left edge of the logarithmic axis'),
    zeros(nZeros.value, 'lower end of the logarithmic colour scale'),
    nNegative > 0 &&
      `${withCommas(nNegative)} negative ${nNegative === 1 ? 'value' : 'values'} cannot be drawn ${form}.`,
    withoutContours(model),
  ]);
}

/** A contour chart of a constant has no line from which its value could be read. */
function withoutContours(model: ChartModel): string | false {
  if (model.kind === 'heatmap' || !model.contours?.heights || model.contours.levels.length > 0) return false;
  const { heights, value } = model.contours;
  const values = heights.map(([, , height]) => height).filter((height) => value.scale === 'linear' || height > 0);
  const [min, max] = extent(values);
  const subject = values.length === 1 ? '1 value is' : `${withCommas(values.length)} values are`;
  return equalWithinRounding(min, max) && `${subject} equal to ${formatQuantity(min, shownUnit(value))}.`;
}

const joined = (parts: readonly (string | false | undefined)[]): string =>
  parts
    .filter((part) => typeof part === 'string')
    .filter((part) => part !== '')
    .reduce((text, part) => `${text.replace(/[^.]$/, '$&.')} ${part}`.trim(), '');
