/** Copies the samples of a block into a workspace, for models that are evaluated on several data sets. */
import { createGatherRows } from '../../../base/index.ts';

type GatherRows = ReturnType<typeof createGatherRows>;

/** Returns the `createGatherRows` of each array of features, which is created once. */
export function createGatherers(nFeatures: number): (features: Float64Array) => GatherRows {
  const known = new WeakMap<Float64Array, GatherRows>();
  return (features) => {
    let gather = known.get(features);
    if (!gather) {
      gather = createGatherRows(features, nFeatures);
      known.set(features, gather);
    }
    return gather;
  };
}
