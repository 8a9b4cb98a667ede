/** How a data set encodes its source. Guards read it here, so that they are the same for every kind of file. */
import type { DatasetDescriptor, DatasetSchema } from '../../../api/dataset.ts';
import type { BoundKind } from '../../../api/descriptor.ts';
import type { ProblemDescriptor } from '../../../api/problem.ts';
import { innermostProblem } from '../../objective/full-batch.ts';
import { datasetShape, labelTypeParameter, regressionData } from './data-params.ts';
import { datasetsIn } from './describe-samples.ts';

type Data = BoundKind<DatasetDescriptor>;

export const schemaOf = ({ descriptor, values }: Data): DatasetSchema => descriptor.schema?.(values) ?? {};

/** The data set, followed by those from which it is derived, as `prepared(data, ...)` is from `data`. */
export function withSources(data: Data): readonly Data[] {
  const inner = data.values.data;
  const isDerived = typeof inner === 'object' && 'descriptor' in inner && inner.descriptor.category === 'dataset';
  return isDerived ? [data, ...withSources(inner as Data)] : [data];
}

/** The file or the table at the end of `withSources`. */
export const sourceOf = (data: Data): Data => withSources(data).at(-1) as Data;

/** The labels of the classes as numbers, with NaN for words. Without a schema, a class is its own label. */
export function numericClasses(data: Data): readonly number[] {
  const classes = schemaOf(data).classes?.map((label) => (label.trim() ? Number(label.replace(',', '.')) : Number.NaN));
  return classes ?? Array.from({ length: datasetShape(data).nClasses ?? 0 }, (_, index) => index);
}

/** If numeric labels are only guessed to be classes: the parameter of the source that takes `real` or `classes`. */
export function guessingParameter(data: Data): string | undefined {
  const { descriptor, values } = sourceOf(data);
  const name = labelTypeParameter(descriptor);
  if (descriptor.forRegression)
    return datasetShape(regressionData(data)).nClasses === null ? (name ?? 'labels') : undefined;
  return name !== undefined && values[name] === undefined ? name : undefined;
}

/** For each data set of the problem that has the samples: its schema, followed by those of its sources. */
export const encodingsIn = (problem: BoundKind): readonly (readonly DatasetSchema[])[] =>
  datasetsIn(innermostProblem(problem as BoundKind<ProblemDescriptor>)).map((data) => withSources(data).map(schemaOf));
