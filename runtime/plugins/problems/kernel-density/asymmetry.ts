/** Tests whether samples come from a symmetric distribution: the other rows must predict the image of a row as well as the row. */
import type { DatasetDescriptor } from '../../../api/dataset.ts';
import type { BoundKind } from '../../../api/descriptor.ts';
import type { PointMap } from '../../../api/group.ts';
import { createStream } from '../../../base/index.ts';
import { datasetShape, randomPlaces, subsetOf } from '../../../training/index.ts';
import { createEstimate } from './estimate.ts';

const MIN_ROWS = 10;
const MAX_TESTED_ROWS = 128;
const MAX_CENTERS = 1000;
/** The test runs while the user types, so larger data sets are not built. */
const MAX_NUMBERS = 1e6;
/** Nats. Differences are clipped, so that an outlier does not decide. */
const MAX_DROP = 5;
const MIN_MEAN_DROP = 0.5;
const STANDARD_ERRORS = 3;

/** Implements `ProblemDescriptor.asymmetry`. */
export function asymmetryOfSamples(
  { data, width }: { readonly data: BoundKind<DatasetDescriptor>; readonly width: number },
  maps: readonly PointMap[],
): number | undefined {
  const { nSamples, nFeatures } = datasetShape(data);
  if (nSamples < MIN_ROWS || nSamples * nFeatures > MAX_NUMBERS) return undefined;
  const centers = subsetOf(data.descriptor.build(data.values).train, someRows(nSamples, MAX_CENTERS));
  const { logDensity } = createEstimate(centers, width);
  const image = new Float64Array(nFeatures);
  const drops = someRows(centers.nSamples, MAX_TESTED_ROWS).map((row) => {
    const point = centers.features.subarray(row * nFeatures, (row + 1) * nFeatures);
    const own = logDensity(point, row);
    let sum = 0;
    for (const map of maps) {
      map(point, image);
      sum += Math.max(-MAX_DROP, Math.min(MAX_DROP, own - logDensity(image, row)));
    }
    return sum / maps.length;
  });
  const n = drops.length;
  const mean = drops.reduce((sum, drop) => sum + drop, 0) / n;
  const standardError = Math.sqrt(drops.reduce((sum, drop) => sum + (drop - mean) ** 2, 0) / (n - 1) / n);
  return mean > Math.max(MIN_MEAN_DROP, STANDARD_ERRORS * standardError) ? mean : 0;
}

function someRows(nRows: number, limit: number): number[] {
  const rows = new Int32Array(Math.min(nRows, limit));
  randomPlaces(createStream(0, 0, 'symmetry'), nRows, rows);
  return [...rows];
}
