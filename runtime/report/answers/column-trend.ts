/** The sentence of a first chart that draws one column over a numeric axis, of which the last metrics of a run say nothing. */

import type { Note } from '../../api/note.ts';
import type { Figure } from '../../api/plan.ts';
import type { ChartModel, ChartPoint } from '../../api/report.ts';
import { answerNote } from '../../base/notes/note.ts';
import { compareWithinRounding, equalWithinRounding } from '../../base/numbers/rounding.ts';
import { shownUnit } from '../../base/units/format.ts';
import { groupLabel } from '../../charts/drawing/drawn-axes.ts';
import { separates } from '../comparison/compare.ts';
import { compareBy } from '../comparison/of-chart.ts';
import { withCaveat } from '../comparison/sentences/phrases.ts';
import type { Study } from '../comparison/study.ts';
import { withShownUnits } from '../shown-units.ts';
import { rounded } from './words.ts';

/** `undefined` unless the line is monotonic, and its ends differ clearly. */
export function columnTrend(model: ChartModel | undefined, study: Study): Note | undefined {
  const { axes, columns } = study.experiment;
  const chart = model && withShownUnits(model, study.experiment);
  if (chart?.kind !== 'line' || chart.facets || chart.hasBounds || chart.unreached?.length) return undefined;
  const { x, y } = chart;
  const isOverAxis = axes.some((group) => group.axes.some(({ name }) => name === x.label));
  const [line, ...others] = chart.series.filter(({ role }) => role === undefined);
  if (!isOverAxis || !columns.some(({ name }) => name === y.label) || !line || others.length > 0) return undefined;
  const { points } = line;
  if (points.length < 2 || points.some((point) => typeof point.x !== 'number')) return undefined;
  const [first, last] = [points[0], points[points.length - 1]];
  const sign = Math.sign(last.y - first.y);
  if (points.some((point, i) => i > 0 && sign * compareWithinRounding(point.y, points[i - 1].y) < 0)) return undefined;
  const figure: Figure = { expr: { op: 'name', name: y.label }, label: y.label, unit: y.unit };
  const { main } = compareBy(study, { figure, better: 'lower' });
  if (!separates(main)) return undefined;
  const text = (point: ChartPoint): string =>
    `${rounded(point.y, shownUnit(y))} at ${x.label} = ${groupLabel(point.x, shownUnit(x))}`;
  const end = points.find((point) => equalWithinRounding(point.y, last.y)) ?? last;
  const note = answerNote(
    'chart/trend',
    `The ${y.label} ${sign > 0 ? 'rises' : 'falls'} from ${text(first)} to ${text(end)}${end === last ? '' : ' and above'}.`,
    { quantity: y.label, from: first.y, to: end.y },
  );
  return withCaveat(note, main.caveat);
}
