/** Sorts and filters the table of runs. */
import type { RunRow } from './run-rows.ts';

type Order = (a: RunRow, b: RunRow) => number;

const byText =
  (textOf: (row: RunRow) => string): Order =>
  (a, b) =>
    textOf(a).localeCompare(textOf(b), 'en', { numeric: true });

/** Better values first. Different metrics are not ranked against each other. */
const byMetric =
  (end: 'best' | 'worst'): Order =>
  ({ metric: a }, { metric: b }) => {
    if (!a || !b) return Number(!a) - Number(!b);
    return a.name.localeCompare(b.name) || (a.isHigherBetter ? b[end] - a[end] : a[end] - b[end]);
  };

export const ORDERS = {
  started: (a, b) => Date.parse(b.started) - Date.parse(a.started),
  name: byText(({ name, experiment }) => name || experiment),
  changes: byText(({ changes }) => changes),
  best: (a, b) => byMetric('best')(a, b) || byMetric('worst')(a, b),
  worst: byMetric('worst'),
  claims: (a, b) => b.claims.hold / (b.claims.total || 1) - a.claims.hold / (a.claims.total || 1),
  duration: (a, b) => a.seconds - b.seconds,
  note: byText(({ comment = '' }) => comment),
} satisfies Record<string, Order>;

export type RunOrder = keyof typeof ORDERS;

/** The rows that contain all words of the filter. */
export function selectRows(rows: readonly RunRow[], order: RunOrder, filter = ''): RunRow[] {
  const words = filter.toLowerCase().split(/\s+/);
  const matches = ({ id, name, experiment, file, changes, outcome, comment, pinned }: RunRow): boolean => {
    const text = [name, experiment, file, changes, outcome, comment, pinned ? 'pinned' : ''].join(' ').toLowerCase();
    return words.every((word) => word === id || text.includes(word));
  };
  return rows.filter(matches).sort(ORDERS[order]);
}
