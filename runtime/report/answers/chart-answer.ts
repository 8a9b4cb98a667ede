/** The sentence that the charts of an experiment contribute to its answer. */
import type { ChartModel } from '../../api/report.ts';
import { answerOf, answerWithLead } from '../../charts/drawing/answer.ts';
import { facetsOf } from '../../charts/drawing/facets.ts';
import { isCurveChart } from '../../charts/drawing/is-curve.ts';
import { quoted } from './words.ts';

/** A sentence about more plots is hard to read. */
const MAX_PLOTS = 3;

/** From the first chart that is not a drawing of networks. The plots of a sweep are compared one by one. */
export function chartAnswer(charts: readonly ChartModel[]): string | undefined {
  const chart = charts.find((one) => one.kind === 'heatmap' || !one.networks);
  if (!chart) return undefined;
  const isCurve: boolean = isCurveChart(chart);
  if (chart.kind === 'heatmap' || !chart.facets || chart.isDefault || isCurve) return answerWithLead(chart);
  const plots = facetsOf(chart);
  const clauses = plots.map((plot) => answerOf(plot)?.replace(/\.$/, ''));
  if (clauses.includes(undefined)) return undefined;
  if (new Set(clauses).size === 1) return `${clauses[0]}, for every ${chart.facets.axis}.`;
  if (plots.length > MAX_PLOTS) return undefined;
  return `With ${plots.map(({ title }, i) => `${quoted(title)}, ${clauses[i]}`).join('; with ')}.`;
}
