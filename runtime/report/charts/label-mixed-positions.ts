/**
 * Converts the positions of an axis that mixes numbers and kinds, such as sizes and workloads, to labels; numbers get
 * their unit.
 */
import type { SampleGroup } from '../../api/chart.ts';
import { printAxisValue } from '../../base/expr/axis-values.ts';

/** `unit` is the base unit of the numbers. */
export function labelMixedPositions(
  groups: readonly SampleGroup[],
  place: string,
  unit: string,
): readonly SampleGroup[] {
  const types = new Set(groups.flatMap(({ samples }) => samples.map(({ values }) => typeof values[place])));
  if (!types.has('number') || !types.has('string')) return groups;
  const spelled = (value: unknown): string | null => (typeof value === 'number' ? printAxisValue(value, unit) : null);
  return groups.map(({ name, samples }) => ({
    name,
    samples: samples.map((sample) => {
      const label = spelled(sample.values[place]);
      return label === null ? sample : { ...sample, values: { ...sample.values, [place]: label } };
    }),
  }));
}
