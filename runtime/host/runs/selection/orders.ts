/** The orders of the table of runs. Values that differ only by rounding are tied. */
import { compareWithinRounding } from '../../../base/numbers/rounding.ts';
import type { ShownSetting } from '../settings/shown-settings.ts';
import { metricNamed, metricValue, type SelectedRow } from './run-points.ts';

export type Order = (a: SelectedRow, b: SelectedRow) => number;

const compareTexts = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

const byText =
  (textOf: (row: SelectedRow) => string): Order =>
  (a, b) =>
    compareTexts(textOf(a), textOf(b));

/** Better values first. Different metrics are not ranked against each other. */
const byMainMetric =
  (end: 'best' | 'worst'): Order =>
  ({ metric: a }, { metric: b }) => {
    if (!a || !b) return Number(!a) - Number(!b);
    const byOutcome = end === 'worst' ? Number(!!a.worstOutcome) - Number(!!b.worstOutcome) : 0;
    const difference = compareWithinRounding(a[end], b[end]);
    return a.name.localeCompare(b.name) || byOutcome || (a.isHigherBetter ? -difference : difference);
  };

export const ORDERS = {
  started: (a, b) => Date.parse(b.started) - Date.parse(a.started),
  name: byText(({ name, experiment }) => name || experiment),
  changes: byText(({ changes }) => changes),
  best: (a, b) => byMainMetric('best')(a, b) || byMainMetric('worst')(a, b),
  worst: byMainMetric('worst'),
  claims: (a, b) => b.claims.hold / (b.claims.total || 1) - a.claims.hold / (a.claims.total || 1),
  duration: (a, b) => a.seconds - b.seconds,
  file: byText(({ file, fileLabel }) => `${file} ${fileLabel}`),
  id: byText(({ id }) => id),
  note: byText(({ comment = '' }) => comment),
} satisfies Record<string, Order>;

export type RunOrder = keyof typeof ORDERS;

const leadingValue = ({ best, numbers, text }: ShownSetting): number | string => best?.[0] ?? numbers?.[0] ?? text;

const ascending = (a: unknown, b: unknown): number =>
  typeof a === 'number' && typeof b === 'number' ? compareWithinRounding(a, b) : compareTexts(String(a), String(b));

/** For runs that have the setting. Numbers ascend, and equal values are ordered by their result. */
export const bySetting =
  (path: string): Order =>
  (a, b) =>
    ascending(leadingValue(a.settings[path]), leadingValue(b.settings[path])) || ORDERS.best(a, b);

/** For runs with a value. Columns with one name but different units are not ranked against each other. */
export function byMetric(name: string, isDescending: boolean): Order {
  const unitOf = (row: SelectedRow): string => metricNamed(row, name)?.unit ?? '';
  return (a, b) => {
    if (unitOf(a) !== unitOf(b)) return compareTexts(unitOf(a), unitOf(b));
    const difference = ascending(metricValue(a, name), metricValue(b, name));
    return isDescending ? -difference : difference;
  };
}
