/** Explains why a list of runs may not be what was asked for, in the same words for the editor and the terminal. */
import distance from 'leven';
import type { RunRow } from '../run-rows.ts';
import { shortName } from '../settings/setting-columns.ts';
import { type Comparison, type Filter, METRIC_PREFIX, numberIn, settingsNamed } from './filter.ts';
import { measuredNames, metricNamed, type RunPoints } from './run-points.ts';

interface AnsweredQuery {
  readonly filter: Filter;
  /** As it was typed. */
  readonly sortedSetting: string | undefined;
  readonly all: readonly RunRow[];
  /** The rows that match. */
  readonly rows: readonly RunRow[];
  readonly read: ReadonlyMap<RunRow, RunPoints>;
}

/** Edits within which a name is suggested. */
const MAX_TYPOS = 2;

export function explainQuery({ filter, sortedSetting, all, rows, read }: AnsweredQuery): readonly string[] {
  const runs = [...read.values()];
  const unmet = rows.length > 0 ? [] : filter.ofMetrics.flatMap((comparison) => whyUnmet(comparison, all, runs) ?? []);
  const numeric = filter.ofSettings.filter(({ wanted }) => /^-?[\d.]/.test(wanted));
  const ambiguous = [...numeric.map(({ name }) => name), ...(sortedSetting ? [sortedSetting] : [])]
    .filter((name) => all.some(({ metric }) => metric?.name === name))
    .map((name) => `\`${name}\` is a setting; write \`${METRIC_PREFIX}${name}\` for the metric`);
  const unreadable = [...read].flatMap(([{ id }, { problem }]) =>
    problem ? `the metrics of run ${id} cannot be read: ${problem}` : [],
  );
  const operators = filter.words
    .filter((word) => rows.length === 0 && /^(or|not|\|\|)$/i.test(word))
    .map((word) => `\`${word}\` is searched as a word; conditions can only be joined with \`and\``);
  return [...new Set([...operators, ...unmet, ...ambiguous, ...unreadable])];
}

function whyUnmet(
  { name, wanted }: Comparison,
  all: readonly RunRow[],
  runs: readonly RunPoints[],
): string | undefined {
  const owners = runs.flatMap((run) => {
    const metric = metricNamed(run, name);
    return metric ? { ...metric, values: run.points.map(({ values }) => values[metric.name] ?? null) } : [];
  });
  if (owners.length === 0) {
    if (all.some((row) => settingsNamed(row, name).length > 0)) return `the setting \`${name}\` is not a number`;
    return `none has a setting \`${name}\` or such a metric${suggestion(name, all, runs)}`;
  }
  const canCompare = owners.some(
    ({ unit, values }) =>
      !Number.isNaN(numberIn(wanted, unit)) || values.some((value) => value !== null && typeof value !== 'number'),
  );
  const [{ unit }] = owners;
  const expected = unit ? `a quantity in ${unit}` : 'a number';
  return canCompare ? undefined : `expected ${expected} for \`${name}\`, found \`${wanted}\``;
}

function suggestion(name: string, rows: readonly RunRow[], runs: readonly RunPoints[]): string {
  const paths = new Set(rows.flatMap(({ settings }) => Object.keys(settings)));
  const typed = name.toLowerCase();
  const nTypos = (known: string): number => distance(typed, known.toLowerCase());
  const isNear = (known: string): boolean =>
    nTypos(known) <= Math.min(MAX_TYPOS, name.length / 3) || (name.length > 2 && known.toLowerCase().includes(typed));
  const [nearest] = [...measuredNames(runs), ...[...paths].map(shortName)]
    .filter(isNear)
    .sort((a, b) => nTypos(a) - nTypos(b));
  return nearest ? `; did you mean \`${nearest}\`?` : '';
}
