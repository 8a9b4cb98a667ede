/** The mean of a metric over the last part of its trace. */
import { defineMetric } from '../../api/metric.ts';

export const tailMean = defineMetric({
  name: 'tailMean',
  summary: 'Mean of a metric over the last part of the trace.',
  doc: `With noise, the metrics of a run still vary at its end. The mean of the last samples of \`measure trace\` has less noise than the last
one, by the square root of their number if they are independent.

**No value** if the run diverged, if the metric is not traced, or if it has no value at one of these samples.

**Validated** on traces with a known mean.`,
  unit: '',
  params: {
    of: { kind: 'text', doc: 'The name of the traced metric, in quotes.', suggestions: ['"loss"'] },
    share: {
      kind: 'fraction',
      default: 0.25,
      doc: 'Fraction of the samples, counted from the end, that is averaged; at least the last sample.',
      suggestions: ['10%', '25%', '50%'],
    },
  },
  examples: ['tailMean(of: "loss", share: 50%)'],
  needs: () => ['trace'],
  measure: ({ of, share }, { trace, metrics }) => {
    // The trace of a diverged run ends before the part that the mean should describe.
    if (metrics.diverged) return null;
    const values = (trace && Object.hasOwn(trace.values, of) && trace.values[of]) || [];
    const tail = values.slice(-Math.max(1, Math.round(values.length * share)));
    if (tail.length === 0 || tail.some((value) => value === null)) return null;
    return (tail as number[]).reduce((sum, value) => sum + value, 0) / tail.length;
  },
});
