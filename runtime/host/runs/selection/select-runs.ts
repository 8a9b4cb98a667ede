/**
 * Filters and sorts stored runs, for the editor and the terminal. If a metric is requested, each run is represented by the
 * best of its points that meet the filter.
 */
import type { RunRow } from '../run-rows.ts';
import { settingColumns } from '../settings/setting-columns.ts';
import { explainQuery } from './explain-query.ts';
import {
  type Filter,
  hasWord,
  isNamed,
  isNumericSetting,
  meetsMetric,
  meetsSetting,
  parseFilter,
  withoutPrefix,
} from './filter.ts';
import { byMetric, bySetting, ORDERS, type Order, type RunOrder } from './orders.ts';
import { metricNamed, metricValue, type RunPoints, rowAtPoint, type SelectedRow } from './run-points.ts';

export interface RunQuery {
  readonly filter?: string;
  /** A key of `ORDERS`, the name of a setting or metric, or a dot and the exact path of a setting. */
  readonly sort?: string;
  readonly isReversed?: boolean;
  /** Shown in addition to the metrics that `filter` and `sort` name. */
  readonly metrics?: readonly string[];
}

export interface SortKey {
  readonly kind: 'column' | 'setting' | 'metric';
  /** For a setting, its path. */
  readonly name: string;
}

export interface Selection {
  readonly rows: readonly SelectedRow[];
  /** The requested metrics that some run has, as the runs spell them. */
  readonly metrics: readonly string[];
  /** The requested metrics that no run has. */
  readonly unknown: readonly string[];
  readonly sort: SortKey;
  /** Sentences about comparisons that cannot match, and about unreadable runs. */
  readonly notes: readonly string[];
}

interface ResolvedQuery {
  readonly filter: Filter;
  readonly sort: SortKey;
  /** The names of the metrics that it needs. */
  readonly requested: readonly string[];
  readonly isReversed: boolean;
}

/** `pointsOf` is only called if a name can mean a metric, and at most once for a run. */
export function selectRuns(all: readonly RunRow[], query: RunQuery, pointsOf: (row: RunRow) => RunPoints): Selection {
  const filter = parseFilter(query.filter ?? '', all);
  const candidates = all.filter((row) => mayMatch(row, filter));
  const read = new Map<RunRow, RunPoints>();
  const sort = sortKeyOf(query.sort ?? 'started', filter, candidates, all, readOnce);
  const requested = [
    ...(query.metrics ?? []).map(withoutPrefix),
    ...filter.ofMetrics.map(({ name }) => name),
    ...(sort.kind === 'metric' ? [sort.name] : []),
  ];
  const resolved = { filter, sort, requested, isReversed: query.isReversed ?? false };

  function readOnce(row: RunRow): RunPoints {
    if (!read.has(row)) read.set(row, pointsOf(row));
    return read.get(row) as RunPoints;
  }

  const rows =
    requested.length === 0
      ? candidates
      : candidates.flatMap((row) => representative(row, readOnce(row), resolved) ?? []);
  // A name is not unknown just because the filter hides the runs that have it.
  const spelled = requested.map((name) => {
    const owner = [...candidates, ...all].find((row) => metricNamed(readOnce(row), name));
    return owner && metricNamed(readOnce(owner), name)?.name;
  });
  return {
    rows: sorted(rows, resolved),
    metrics: [...new Set(spelled.filter((name) => name !== undefined))],
    unknown: requested.filter((_, i) => spelled[i] === undefined),
    sort,
    notes: explainQuery({ filter, sortedSetting: sort.kind === 'setting' ? query.sort : undefined, all, rows, read }),
  };
}

/** Judges by the metadata, which have only some values of a long sweep. Beside a metric, `!=` applies to each point. */
function mayMatch(row: RunRow, { words, ofSettings, ofMetrics }: Filter): boolean {
  const isLeftToPoints = (name: string): boolean =>
    ofMetrics.length > 0 && Object.entries(row.settings).some(([path, shown]) => shown.isVaried && isNamed(path, name));
  return (
    words.every((word) => hasWord(row, word)) &&
    ofSettings.every((comparison) => isLeftToPoints(comparison.name) || meetsSetting(row, comparison))
  );
}

const matches = (row: SelectedRow, { words, ofSettings, ofMetrics }: Filter): boolean =>
  ofMetrics.every((comparison) => meetsMetric(row, comparison)) &&
  ofSettings.every((comparison) => meetsSetting(row, comparison)) &&
  words.every((word) => hasWord(row, word));

function sortKeyOf(
  name: string,
  filter: Filter,
  listed: readonly RunRow[],
  all: readonly RunRow[],
  pointsOf: (row: RunRow) => RunPoints,
): SortKey {
  if (Object.hasOwn(ORDERS, name)) return { kind: 'column', name };
  if (name.startsWith('.')) return { kind: 'setting', name: name.slice(1) };
  if (filter.ofMetrics.some((comparison) => comparison.name === name)) return { kind: 'metric', name };
  const differing = settingColumns(listed).map(({ path }) => path);
  const paths = new Set([...differing, ...all.flatMap(({ settings }) => Object.keys(settings))]);
  const path = [...paths].find((one) => isNamed(one, name));
  if (path === undefined) return { kind: 'metric', name: withoutPrefix(name) };
  const isMetric = !isNumericSetting(name, all) && listed.some((row) => metricNamed(pointsOf(row), name));
  return isMetric ? { kind: 'metric', name } : { kind: 'setting', name: path };
}

/** `undefined` if the run does not match. Showing or sorting by a metric hides no run. */
function representative(row: RunRow, run: RunPoints, query: ResolvedQuery): SelectedRow | undefined {
  const points = query.requested.some((name) => metricNamed(run, name)) ? run.points : [];
  const matching = points.map((point) => rowAtPoint(row, point, run)).filter((one) => matches(one, query.filter));
  if (matching.length === 0) {
    const whole = { ...row, metrics: run.metrics };
    return matches(whole, query.filter) ? whole : undefined;
  }
  const orders = pointOrders(row, run, query);
  const isBetter = (a: SelectedRow, b: SelectedRow): boolean =>
    (orders.map((order) => order(a, b)).find(Boolean) ?? 0) < 0;
  return matching.reduce((best, one) => (isBetter(one, best) ? one : best));
}

/** The sorted metric decides which point is best, then the metrics of the filter, then the main metric. */
function pointOrders({ metric: main }: RunRow, run: RunPoints, { filter, sort, isReversed }: ResolvedQuery): Order[] {
  const byMain = sort.kind === 'column' && (sort.name === 'best' || sort.name === 'worst');
  const leading = sort.kind === 'metric' ? sort.name : byMain ? main?.name : undefined;
  // A run that has not ended has no main metric yet.
  const last = main?.name ?? run.metrics.find(({ better }) => better)?.name;
  return [leading, ...filter.ofMetrics.map(({ name }) => name), last].flatMap((name) => {
    const metric = name === undefined ? undefined : metricNamed(run, name);
    if (!metric || (!metric.better && name !== leading)) return [];
    const isWorstFirst = byMain && sort.name === 'worst' && name === leading;
    const isDescending = metric.better ? (metric.better === 'higher') !== isWorstFirst : isReversed;
    return [
      firstIf((row) => metricValue(row, metric.name) !== null),
      // Another trial may only have been lucky with its seeds.
      firstIf(({ point }) => Boolean(metric.isGoal && !isWorstFirst && point?.isAnswer)),
      byMetric(metric.name, isDescending),
    ];
  });
}

const firstIf =
  (holds: (row: SelectedRow) => boolean): Order =>
  (a, b) =>
    Number(holds(b)) - Number(holds(a));

/** Whether large values of a metric come first, unless the order is reversed. */
export const isHigherBetter = (rows: readonly SelectedRow[], name: string): boolean =>
  rows.some((row) => metricNamed(row, name)?.better === 'higher');

/** Runs without a value come last in both directions. */
function sorted(rows: readonly SelectedRow[], { sort, isReversed }: ResolvedQuery): SelectedRow[] {
  const ranked = rows.filter((row) => hasValue(row, sort)).sort(orderOf(sort, rows));
  return [...(isReversed ? ranked.reverse() : ranked), ...rows.filter((row) => !hasValue(row, sort))];
}

function orderOf({ kind, name }: SortKey, rows: readonly SelectedRow[]): Order {
  if (kind === 'column') return ORDERS[name as RunOrder];
  return kind === 'setting' ? bySetting(name) : byMetric(name, isHigherBetter(rows, name));
}

function hasValue(row: SelectedRow, { kind, name }: SortKey): boolean {
  if (kind === 'column') return (name !== 'best' && name !== 'worst') || row.metric !== undefined;
  return kind === 'setting' ? name in row.settings : metricValue(row, name) !== null;
}
