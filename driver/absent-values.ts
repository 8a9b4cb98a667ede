/**
 * `--set` can remove values of an axis that the file reads by name, as `time[alg: ring]` does, and these places are
 * then errors. To skip their claims instead, the changed text is checked without them, and its axes are put into the
 * plan of the unchanged text.
 */
import type { PlacedIssue } from '../language/analyze.ts';
import type { Setting } from '../language/override.ts';
import type { Experiment, PlannedFile } from '../runtime/api/plan.ts';
import { readsOtherRuns } from '../runtime/base/expr/walk.ts';

export interface Reduced {
  /** The text that reads the value of each point in place of the absent ones: `time[alg: alg]`. */
  readonly text: string;
  /** The axes without these values. */
  readonly axes: readonly string[];
}

/** `undefined` if the text has no such error. Other errors stay. */
export function withoutAbsentValues(
  text: string,
  issues: readonly PlacedIssue[],
  settings: readonly Setting[],
): Reduced | undefined {
  const starts = [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const axes = new Set<string>();
  const pieces: string[] = [];
  let end = text.length;
  const errors = issues.filter(({ severity }) => severity === 'error');
  for (const { code, place } of errors.toReversed()) {
    const start = starts[place.startLine] + place.startCharacter;
    const [, axis = '', sign] =
      /([\p{L}\p{N}_]+)\s*(:|[=!]=)\s*$/u.exec(text.slice(starts[place.startLine], start)) ?? [];
    if (code !== 'axis/not-on-grid' || !settings.some(({ name }) => name === axis)) continue;
    axes.add(axis);
    // No point has the absent value: `method == adam` becomes `method != method`.
    const isCompared = sign !== ':';
    const negated = `${sign === '==' ? '!=' : '=='} ${axis}`;
    pieces.push(text.slice(starts[place.endLine] + place.endCharacter, end), isCompared ? negated : axis);
    end = isCompared ? text.lastIndexOf(sign, start) : start;
  }
  if (axes.size === 0) return undefined;
  return { text: [text.slice(0, end), ...pieces.toReversed()].join(''), axes: [...axes] };
}

/**
 * The plan of the unchanged file, with the axes of the changed one. Its operation and columns come along, because they
 * contain the items of labelled axes, such as `sgd(lr)`.
 */
export function withAxesOf(whole: PlannedFile, changed: PlannedFile): PlannedFile {
  const experiments = whole.plan.experiments.map((one): Experiment => {
    const other = changed.plan.experiments.find(({ name }) => name === one.name);
    if (!other) return one;
    const columns = one.columns.map((column, i) => (readsOtherRuns(column.expr) ? column : other.columns[i]));
    return { ...one, axes: other.axes, run: other.run, columns };
  });
  return { ...whole, plan: { ...whole.plan, experiments } };
}
