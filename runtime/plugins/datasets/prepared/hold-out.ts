/** A stratified validation split: evenly spaced samples in the order of their labels. */
import type { SplitDataset } from '../../../api/dataset.ts';
import type { Dataset } from '../../../api/oracles.ts';
import { subsetOf } from '../../../training/index.ts';

/** Each part gets at least one sample. */
export const heldOutCount = (nSamples: number, fraction = 0): number =>
  fraction > 0 && nSamples > 1 ? Math.min(nSamples - 1, Math.max(1, Math.round(fraction * nSamples))) : 0;

export function holdOut(all: Dataset, fraction?: number): Pick<SplitDataset, 'train' | 'validation'> {
  const { nSamples, labels } = all;
  const count = heldOutCount(nSamples, fraction);
  if (count === 0) return { train: all };
  const rows = Array.from({ length: nSamples }, (_, row) => row);
  const sorted = rows.toSorted((a, b) => labels[a] - labels[b]);
  // Neighboring windows of a text are related, so its end is held out.
  const isText = labels.length > nSamples;
  const heldOut = new Set(
    isText
      ? rows.slice(-count)
      : Array.from({ length: count }, (_, k) => sorted[Math.floor(((k + 0.5) * nSamples) / count)]),
  );
  const kept = rows.filter((row) => !heldOut.has(row));
  return { train: subsetOf(all, kept), validation: subsetOf(all, [...heldOut]) };
}
