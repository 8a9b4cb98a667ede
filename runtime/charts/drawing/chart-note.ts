/** The text with a chart that explains its bands, and its missing or moved marks. */
import type { ChartModel } from '../../api/report.ts';
import { drawnAxes } from './drawn-axes.ts';
import { unreachedText } from './unreached-text.ts';

const ZERO = 'A value of 0 is drawn at the lower edge of the logarithmic axis.';

/** Empty if there is nothing to explain. */
export function chartNote(model: ChartModel): string {
  // The note of a summary table is a part of the table.
  if (model.kind === 'heatmap' && model.summary) return '';
  if (model.kind === 'heatmap' || model.facets) return joined([model.caption, model.incomplete]);
  const hasZero = drawnAxes(model).zeroAt !== undefined;
  return joined([
    model.caption,
    model.note ?? (!model.incomplete && unreachedText(model)),
    model.incomplete,
    !model.note && hasZero && ZERO,
  ]);
}

const joined = (parts: readonly (string | false | undefined)[]): string =>
  parts
    .filter((part) => typeof part === 'string')
    .reduce((text, part) => `${text.replace(/[^.]$/, '$&.')} ${part}`.trim(), '');
