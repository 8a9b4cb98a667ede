/** The area below the curve of a metric, which measures the total loss during a run. */
import { defineMetric } from '../../api/metric.ts';

export const curveArea = defineMetric({
  name: 'curveArea',
  summary: 'Area under the curve of a metric over the steps of a run, divided by the number of steps.',
  doc: `The mean of the metric over the run, by the trapezoidal rule over the samples of \`measure trace\`: of two methods with the same final
loss, the faster one has the smaller area. The result is exact if the metric is linear between samples.

**No value** if the metric is not traced, has no value at one of the samples, or the run diverged or has no steps.

**Validated** on traces with a known integral.`,
  unit: '',
  params: { of: { kind: 'text', doc: 'The name of the traced metric, in quotes.', suggestions: ['"loss"'] } },
  examples: ['curveArea(of: "loss")'],
  needs: () => ['trace'],
  measure: ({ of }, { trace, metrics }) => {
    // The trace of a diverged run lacks its worst steps.
    if (metrics.diverged) return null;
    const values = (trace && Object.hasOwn(trace.values, of) && trace.values[of]) || [];
    const steps = trace?.steps ?? [];
    const length = steps.length > 0 ? steps[steps.length - 1] - steps[0] : 0;
    if (length === 0 || values.length < steps.length || values.some((value) => value === null)) return null;
    const heights = values as readonly number[];
    let area = 0;
    for (let k = 1; k < steps.length; k++) area += ((heights[k] + heights[k - 1]) / 2) * (steps[k] - steps[k - 1]);
    return area / length;
  },
});
