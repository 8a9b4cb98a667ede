/** The chart of the pipeline of a plan: what each rank does during a step, and where it waits. */
import { PIPELINE_ACTIVITIES } from '../../api/pretraining.ts';
import type { SeriesChartModel } from '../../api/report.ts';
import { type FinishedPoint, meanOf } from '../results/finished-points.ts';

const NAMES: Readonly<Record<(typeof PIPELINE_ACTIVITIES)[number], string>> = {
  forward: 'forward',
  backward: 'backward',
  weights: 'weight gradients',
  closing: 'optimizer step',
  waiting: 'idle',
};

/** Stages whose idle times differ by less than this share of a step are equal. */
const BALANCED = 0.01;

/** None for a plan without a pipeline. */
export function pipelineCharts(plan: FinishedPoint): readonly SeriesChartModel[] {
  const { rows = [], cuts = [] } = plan.runs[0].pipeline ?? {};
  if (rows.length === 0) return [];
  const [step = 1, bubble = 0] = ['stepTime', 'bubbleTime'].map((metric) => meanOf(plan, metric));
  const percent = (time: number): string => `${Number(((100 * time) / step).toPrecision(2))} %`;
  const series = PIPELINE_ACTIVITIES.map((activity, index) => ({
    name: NAMES[activity],
    points: rows.flatMap(({ rank, spans }) =>
      spans
        .filter(([own]) => own === index)
        .map(([, low, high]) => ({ x: `rank ${rank}`, y: Number((high - low).toPrecision(6)), low, high })),
    ),
  })).filter(({ points }, index) => points.length > 0 || PIPELINE_ACTIVITIES[index] === 'waiting');
  const nRanks = rows.at(-1)!.rank + 1;
  // The bubble is the idle time of the busiest rank. The others also wait for that rank.
  const longest = Math.max(...rows.map(({ waiting }) => waiting));
  const busiest = rows
    .toSorted((a, b) => a.waiting - b.waiting)
    .find(({ waiting }) => waiting - bubble < BALANCED * step);
  const imbalance =
    longest - bubble > BALANCED * step
      ? `; unequal stages (${busiest ? `rank ${busiest.rank}` : 'one rank'} has most work) make others wait up to ${percent(longest)}`
      : '';
  return [
    {
      kind: 'bar',
      title: `Pipeline of ${nRanks} ranks: a bubble of ${percent(bubble)}${imbalance}`,
      x: { label: 'pipeline rank', unit: '', scale: 'linear' },
      y: { label: 'time', unit: 's', scale: 'linear' },
      series,
      isStacked: true,
      timeline: { cuts, remarks: rows.map(({ waiting }) => `waits ${percent(waiting)}`) },
      isDefault: true,
    },
  ];
}
