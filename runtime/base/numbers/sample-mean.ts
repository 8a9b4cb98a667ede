/** The mean and the standard deviation of results. Both are exact for equal values, whose sum would be rounded. */
import { mean, sampleStandardDeviation } from 'simple-statistics';

const areEqual = (values: readonly number[]): boolean => values.every((value) => value === values[0]);

/** `values` must not be empty. */
export const sampleMean = (values: readonly number[]): number => (areEqual(values) ? values[0] : mean([...values]));

/** With n - 1; 0 for a single value. */
export const standardDeviation = (values: readonly number[]): number =>
  values.length < 2 || (areEqual(values) && Number.isFinite(values[0])) ? 0 : sampleStandardDeviation([...values]);
