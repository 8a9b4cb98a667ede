/** Caches a function of a dataset by its values, because generated data is a new object in every run and every check. */
import type { Dataset } from '../../../api/oracles.ts';

const MAX_DATASETS = 8;
/** Features of all cached datasets together: 40 MB. */
const MAX_VALUES = 5_000_000;

export function cacheBySamples<T>(compute: (data: Dataset) => T): (data: Dataset) => T {
  const byIdentity = new WeakMap<Dataset, T>();
  let recent: readonly { readonly data: Dataset; readonly result: T }[] = [];

  function byValues(data: Dataset): T {
    if (data.features.length > MAX_VALUES) return compute(data);
    const known = recent.find((one) => haveSameSamples(one.data, data));
    if (known) return known.result;
    // A plugin may reuse its arrays for other data.
    const copy = { ...data, features: data.features.slice(), labels: data.labels.slice() };
    const result = compute(copy);
    let nValues = 0;
    recent = [{ data: copy, result }, ...recent].slice(0, MAX_DATASETS).filter((one) => {
      nValues += one.data.features.length;
      return nValues <= MAX_VALUES;
    });
    return result;
  }

  return (data) => {
    const result = byIdentity.get(data) ?? byValues(data);
    byIdentity.set(data, result);
    return result;
  };
}

const haveSameSamples = (a: Dataset, b: Dataset): boolean =>
  a.nSamples === b.nSamples && areEqual(a.labels, b.labels) && areEqual(a.features, b.features);

function areEqual(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!Object.is(a[i], b[i])) return false;
  return true;
}
