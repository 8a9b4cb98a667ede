/**
 * The trace of one training run: charts of its metrics against steps, and against seconds if the run has simulated
 * time.
 */
import type { PointDetails, TrainingCharts } from '../../api/point-details.ts';
import type { ChartModelAxis, SeriesChartModel } from '../../api/report.ts';
import type { TrainSpec } from '../../api/run.ts';
import type { PointRunner } from '../run-point.ts';

/** Approximate number of points per line. */
const PLACES = 600;
/** Metrics of time and counts, which do not show progress and have no chart. */
const CLOCKS = [
  'steps',
  'epochs',
  'flowTime',
  'wallClock',
  'elapsedTime',
  'computeTime',
  'communicationTime',
  'exposedCommunication',
  'bytesSent',
  'bytesUploaded',
  'bytesDownloaded',
  'cost',
];
const MOST_CHARTS = 3;

export function trainingCharts(run: PointRunner, spec: TrainSpec, units: ReadonlyMap<string, string>): PointDetails {
  // Only a run tells how many steps its epochs take.
  const counted = spec.stop.epochs && !spec.trace ? run(spec) : undefined;
  const nSteps = (counted?.ok && counted.metrics.steps) || spec.stop.maxSteps;
  const every = Math.max(1, Math.ceil(nSteps / PLACES));
  const result = run({ ...spec, trace: spec.trace ?? { every: Math.min(every, 10_000) } });
  if (!result.ok) return { kind: 'problem', message: result.failure.message };
  const trace = result.kept?.trace;
  if (!trace) return { kind: 'problem', message: 'the run did not record a trace' };
  const moving = Object.entries(trace.values).filter(([name, values]) => !CLOCKS.includes(name) && differ(values));
  const seconds = trace.values.wallClock;
  const axis = (label: string, scale: ChartModelAxis['scale'] = 'linear') => ({
    label,
    unit: units.get(label) ?? '',
    scale,
  });
  const over =
    (label: string, places: readonly (number | null)[]) =>
    (name: string, values: readonly (number | null)[]): SeriesChartModel => ({
      kind: 'line',
      title: `${name} over ${label === 'step' ? 'steps' : 'seconds'}`,
      x: axis(label),
      y: axis(name, spansDecades(values) ? 'log' : 'linear'),
      series: [
        {
          name,
          points: values.flatMap((y, i) => {
            const x = places[i];
            return y === null || x === null || x === undefined ? [] : [{ x, y }];
          }),
        },
      ],
    });
  const charts: TrainingCharts['charts'] = moving
    .slice(0, MOST_CHARTS)
    .flatMap(([name, values]) => [
      over('step', trace.steps)(name, values),
      ...(seconds && differ(seconds) ? [over('wallClock', seconds)(name, values)] : []),
    ]);
  return { kind: 'training', title: `${spec.problem.label} with ${spec.optimizer.label}`, charts };
}

const differ = (values: readonly (number | null)[]): boolean =>
  values.some((value) => value !== null && value !== values[0]);

/** Whether a logarithmic scale is better for these values. */
function spansDecades(values: readonly (number | null)[]): boolean {
  const known = values.filter((value): value is number => value !== null && value !== 0);
  const [least, most] = [Math.min(...known), Math.max(...known)];
  return least > 0 && most > 30 * least;
}
