/** The text with a chart that explains its missing or moved marks. */
import type { ChartModel } from '../../api/report.ts';
import { drawnAxes } from './drawn-axes.ts';
import { unreachedText } from './unreached-text.ts';

const ZERO = 'A value of 0 is drawn at the lower edge of the logarithmic axis.';

/** Empty if there is nothing to explain. */
export function chartNote(model: ChartModel): string {
  // The note of a summary table is a part of the table.
  if (model.kind === 'heatmap') return model.summary ? '' : (model.incomplete ?? '');
  if (model.facets) return model.incomplete ?? '';
  const hasZero = drawnAxes(model).zeroAt !== undefined;
  const parts = [
    model.note ?? (!model.incomplete && unreachedText(model)),
    model.incomplete,
    !model.note && hasZero && ZERO,
  ];
  return parts
    .filter((part) => typeof part === 'string')
    .reduce((text, part) => `${text.replace(/[^.]$/, '$&.')} ${part}`.trim(), '');
}
