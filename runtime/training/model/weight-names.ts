/** Names the weights of a problem after its features, layers or states. */
import type { DatasetSchema } from '../../api/dataset.ts';
import type { Layer, ProblemFacts } from '../../api/problem.ts';
import type { ProblemModel } from '../../api/trained-model.ts';

export const schemaOf = ({ data }: ProblemModel): DatasetSchema => data?.descriptor.schema?.(data.values) ?? {};

export function featureNames(model: ProblemModel): readonly string[] {
  const length = model.data?.descriptor.shape(model.data.values).nFeatures ?? 0;
  return schemaOf(model).features?.map(({ name }) => name) ?? Array.from({ length }, (_, j) => `feature${j}`);
}

/** The features, and then the intercept. */
export const termNames = (model: ProblemModel): readonly string[] =>
  distinctNames([...featureNames(model), 'intercept']);

/** One name per weight, such as `area`, `inner[3, area]` or `w[0]`. Indices count from 0. */
export function weightNames(
  { dimension, layers }: Pick<ProblemFacts, 'dimension' | 'layers'>,
  model: ProblemModel = {},
): readonly string[] {
  if (model.names) return model.names;
  if (model.linear && !layers) return termNames(model).slice(0, dimension);
  const names = Array.from({ length: dimension }, (_, i) => `x[${i}]`);
  const classes = model.linear && schemaOf(model).classes;
  for (const layer of layers ?? []) {
    const inputs = model.inputLayers?.includes(layer.name) ? featureNames(model) : undefined;
    for (let k = 0; k < layer.rows * layer.columns; k++) names[layer.offset + k] = nameIn(layer, k, inputs, classes);
  }
  return names;
}

function nameIn(layer: Layer, index: number, inputs?: readonly string[], outputs?: readonly string[]): string {
  const { name, rows, columns, isTransposed, endsWithBiases } = layer;
  const [row, column] = [Math.floor(index / columns), index % columns];
  if (isTransposed) return `${name}[${inputs?.[row] ?? row}, ${column}]`;
  if (columns === 1 && !inputs) return rows === 1 ? name : `${name}[${row}]`;
  if (columns === 1 && inputs?.length === rows) return `${name}[${inputs[row]}]`;
  const input = endsWithBiases && column === columns - 1 ? 'intercept' : (inputs?.[column] ?? column);
  return `${name}[${outputs?.[row] ?? row}, ${input}]`;
}

/** Classes that are all numbers stay numbers, so that they equal the labels in a data frame. */
export function classCells(names: DatasetSchema['classes'], nClasses: number): readonly (string | number)[] {
  if (!names) return Array.from({ length: nClasses }, (_, c) => c);
  const numbers = names.map((name) => (/^[+-]?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/.test(name) ? Number(name) : Number.NaN));
  return numbers.every(Number.isFinite) && new Set(numbers).size === names.length ? numbers : names;
}

/** Repeated names get a number, as in pandas: `a`, `a.1`. */
export function distinctNames(names: readonly string[]): readonly string[] {
  const taken = new Set<string>();
  for (const name of names) {
    let free = name;
    for (let n = 1; taken.has(free); n++) free = `${name}.${n}`;
    taken.add(free);
  }
  return [...taken];
}
