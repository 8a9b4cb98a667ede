/** The sentence that the charts of an experiment contribute to its answer. */

import type { Note } from '../../api/note.ts';
import type { ChartModel } from '../../api/report.ts';
import { answerNote } from '../../base/notes/note.ts';
import { chartNote } from '../../charts/drawing/answer.ts';
import { facetsOf } from '../../charts/drawing/facets.ts';
import { isCurveChart } from '../../charts/drawing/is-curve.ts';
import { quoted } from './words.ts';

/** A sentence about more plots is hard to read. */
const MAX_PLOTS = 3;

/** From the first chart that is not a drawing of networks. The plots of a sweep are compared one by one. */
export function chartAnswer(charts: readonly ChartModel[]): Note | undefined {
  const chart = charts.find((one) => one.kind === 'heatmap' || !one.networks);
  if (!chart) return undefined;
  const isCurve: boolean = isCurveChart(chart);
  if (chart.kind === 'heatmap' || !chart.facets || chart.isDefault || isCurve) return chartNote(chart, true);
  const plots = facetsOf(chart);
  const notes = plots.map((plot) => chartNote(plot));
  const clauses = notes.map((note) => note?.text.replace(/\.$/, ''));
  if (clauses.includes(undefined)) return undefined;
  const data = notes.find((note) => note?.data?.axis)?.data;
  if (new Set(clauses).size === 1)
    return answerNote('chart/plots', `${clauses[0]}, for every ${chart.facets.axis}.`, data);
  if (plots.length > MAX_PLOTS) return undefined;
  return answerNote(
    'chart/plots',
    `With ${plots.map(({ title }, i) => `${quoted(title)}, ${clauses[i]}`).join('; with ')}.`,
    data,
  );
}
