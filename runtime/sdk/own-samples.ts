/**
 * Keeps a plugin from changing the samples of later runs. Data sets cache their arrays, so a plugin that standardizes
 * features in place would do so again in each run. With plugins, every data set therefore returns a copy. All calls of
 * one run get the same copy, and the next run gets it too if it is unchanged, so that what is derived from it stays cached.
 */
import type { DatasetDescriptor, SplitDataset } from '../api/dataset.ts';
import type { AnyDescriptor } from '../api/descriptor.ts';
import type { Dataset } from '../api/oracles.ts';
import { currentRun } from '../base/current-run.ts';
import { sparseDataset } from '../training/methods/data/sparse-dataset.ts';

/** By the original: its copy, and the last run that has received it. */
const copies = new WeakMap<Dataset, { readonly copy: Dataset; readonly run: number }>();

export function withOwnSamples(kind: AnyDescriptor): AnyDescriptor {
  if (kind.category !== 'dataset') return kind;
  const build: DatasetDescriptor['build'] = (values): SplitDataset => {
    const { train, test, validation, weights, ...others } = kind.build(values);
    return {
      ...others,
      train: ownCopy(train),
      test: ownCopy(test),
      ...(validation && { validation: ownCopy(validation) }),
      ...(weights && { weights: weights.slice() }),
    };
  };
  return { ...kind, build };
}

function ownCopy(original: Dataset): Dataset {
  const known = copies.get(original);
  const run = currentRun();
  const copy = known && (known.run === run || isUnchanged(known.copy, original)) ? known.copy : copyOf(original);
  copies.set(original, { copy, run });
  return copy;
}

type Numbers = Float64Array | Int32Array;

const isNumbers = (value: unknown): value is Numbers => ArrayBuffer.isView(value);

/** Reading `features` of sparse data would build the dense matrix. */
const namesOf = (data: Dataset): readonly (keyof Dataset)[] =>
  (Object.keys(data) as (keyof Dataset)[]).filter((name) => !(data.sparse && name === 'features'));

function copyOf(data: Dataset): Dataset {
  const entries = namesOf(data).map((name) => [name, isNumbers(data[name]) ? data[name].slice() : data[name]]);
  const fields = Object.fromEntries(entries) as Dataset;
  if (!data.sparse) return fields;
  const { starts, columns, values } = data.sparse;
  return sparseDataset(fields, { starts: starts.slice(), columns: columns.slice(), values: values.slice() });
}

/** Sparse data are always copied again, because their dense matrix can have been changed too. */
const isUnchanged = (copy: Dataset, original: Dataset): boolean =>
  !original.sparse && namesOf({ ...original, ...copy }).every((name) => isEqual(copy[name], original[name]));

function isEqual(a: unknown, b: unknown): boolean {
  if (!isNumbers(a) || !isNumbers(b)) return a === b;
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!Object.is(a[i], b[i])) return false;
  return true;
}
