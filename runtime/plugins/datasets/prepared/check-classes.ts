/** `classes` takes indices, which a reader of the file can mistake for its labels. */
import type { Finding } from '../../../api/issue.ts';

const MAX_LISTED = 6;

const listed = (numbers: readonly number[]): string =>
  numbers.slice(0, MAX_LISTED).join(', ') + (numbers.length > MAX_LISTED ? ', …' : '');

/** `labels` has the label of each class. Returns the indices of the classes with the written labels, if all exist. */
function asLabels(written: readonly number[], labels: readonly number[]): readonly number[] | undefined {
  const indices = written.map((label) => labels.indexOf(label));
  return indices.includes(-1) ? undefined : indices;
}

/** For indices that do not exist: how to select the classes that have these labels. */
export function adviceOnLabels(written: readonly number[], labels: readonly number[]): Partial<Finding> {
  const indices = new Set(written).size === written.length ? asLabels(written, labels) : undefined;
  if (!indices) return {};
  const text = `[${indices.join(', ')}]`;
  return {
    hint: `classes are numbered from 0; \`classes: ${text}\` selects the labels ${listed(written)}`,
    setArguments: [{ name: 'classes', text }],
  };
}

/** With the labels 1, 2 and 3, `classes: [1, 2]` selects 2 and 3. */
export function checkClassIndices(written: readonly number[], labels: readonly number[]): readonly Finding[] {
  const indices = asLabels(written, labels);
  if (!indices || indices.every((index) => written.includes(index))) return [];
  return [
    {
      ...adviceOnLabels(written, labels),
      code: 'dataset/class-index',
      severity: 'warning',
      message: `\`classes\` takes indices, so it selects the labels ${listed(written.map((index) => labels[index]))}`,
      param: 'classes',
    },
  ];
}
