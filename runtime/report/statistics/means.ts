/** The means of metrics over the seeds of a point. */
import type { MetricAt, Missing } from '../../base/expr/point-scope.ts';
import { sampleMean } from '../../base/numbers/sample-mean.ts';

export type MetricOfRun = (point: number, metric: string, repeat: number) => number | Missing;

/**
 * The metric of a point is the mean over its repeats; it has no value if one of them failed or lacks the metric, even
 * while others are pending.
 */
export function createMean(ofRun: MetricOfRun, nRepeats: number, mayLackRepeats: boolean): MetricAt {
  return (point, metric, repeat) => {
    if (repeat !== undefined) return ofRun(point, metric, repeat);
    if (nRepeats === 1) return ofRun(point, metric, 0);
    const values: number[] = [];
    let lost: Missing | undefined;
    let pending: Missing | undefined;
    for (let r = 0; r < nRepeats; r++) {
      const value = ofRun(point, metric, r);
      if (typeof value === 'number') values.push(value);
      else if (value.isAbsent) break;
      else if (value.reason === 'pending') pending ??= value;
      else if (!value.isLost) return value;
      else if (!lost || (value.isUnreachable && !lost.isUnreachable)) lost = value;
    }
    if (lost) return lost;
    return pending && !(mayLackRepeats && values.length > 0) ? pending : sampleMean(values);
  };
}

/** Computes each mean once. */
export function withCachedMeans(metricAt: MetricAt): MetricAt {
  const means = new Map<string, number | Missing>();
  return (point, metric, repeat) => {
    if (repeat !== undefined) return metricAt(point, metric, repeat);
    const key = `${point} ${metric}`;
    const found = means.get(key) ?? metricAt(point, metric, undefined);
    means.set(key, found);
    return found;
  };
}

/** The means without the repeat `left`, from the cached means of all runs. */
export function meansWithout(left: number, metricAt: MetricAt, nRunsAt: (point: number) => number): MetricAt {
  return (point, metric, repeat) => {
    const ofAll = metricAt(point, metric, repeat);
    if (repeat !== undefined || typeof ofAll !== 'number') return ofAll;
    const own = metricAt(point, metric, left);
    if (typeof own !== 'number') return own.isAbsent ? ofAll : own;
    return own === ofAll ? ofAll : ofAll + (ofAll - own) / (nRunsAt(point) - 1);
  };
}
