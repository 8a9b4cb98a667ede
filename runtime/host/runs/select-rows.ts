/** Sorts and filters the table of runs. */
import type { RunRow } from './run-rows.ts';
import { shortName } from './settings/setting-columns.ts';
import type { ShownSetting } from './settings/shown-settings.ts';

export type Order = (a: RunRow, b: RunRow) => number;

const byText =
  (textOf: (row: RunRow) => string): Order =>
  (a, b) =>
    textOf(a).localeCompare(textOf(b), 'en', { numeric: true });

/** Better values first. Different metrics are not ranked against each other. */
const byMetric =
  (end: 'best' | 'worst'): Order =>
  ({ metric: a }, { metric: b }) => {
    if (!a || !b) return Number(!a) - Number(!b);
    const byOutcome = end === 'worst' ? Number(!!a.worstOutcome) - Number(!!b.worstOutcome) : 0;
    return a.name.localeCompare(b.name) || byOutcome || (a.isHigherBetter ? b[end] - a[end] : a[end] - b[end]);
  };

export const ORDERS = {
  started: (a, b) => Date.parse(b.started) - Date.parse(a.started),
  name: byText(({ name, experiment }) => name || experiment),
  changes: byText(({ changes }) => changes),
  best: (a, b) => byMetric('best')(a, b) || byMetric('worst')(a, b),
  worst: byMetric('worst'),
  claims: (a, b) => b.claims.hold / (b.claims.total || 1) - a.claims.hold / (a.claims.total || 1),
  duration: (a, b) => a.seconds - b.seconds,
  file: byText(({ file }) => file),
  id: byText(({ id }) => id),
  note: byText(({ comment = '' }) => comment),
} satisfies Record<string, Order>;

export type RunOrder = keyof typeof ORDERS;

/** Numbers ascend, and runs without the setting come last. Equal values are ordered by their result. */
export const bySetting =
  (path: string): Order =>
  (one, other) => {
    const [a, b] = [one.settings[path], other.settings[path]];
    if (!a || !b) return Number(!a) - Number(!b);
    const difference =
      a.numbers && b.numbers ? a.numbers[0] - b.numbers[0] : a.text.localeCompare(b.text, 'en', { numeric: true });
    return difference || ORDERS.best(one, other);
  };

/** Whether `name` is the path of a setting, or its end. */
export const isNamed = (path: string, name: string): boolean =>
  `.${path.toLowerCase()}`.endsWith(`.${name.toLowerCase()}`) || shortName(path).toLowerCase() === name.toLowerCase();

const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** A number is compared in base units, and a text without its blanks: `size=1MiB`. */
function satisfies({ text, numbers }: ShownSetting, operator: string, wanted: string): boolean {
  if (numbers?.some((number) => COMPARISONS[operator](number, Number(wanted)))) return true;
  const values = [text, ...text.split(', ')].flatMap((value) => [value, value.replace(/ v\d+$/, '')]);
  return operator === '=' && values.some((value) => value.replaceAll(' ', '').toLowerCase() === wanted);
}

function matches(row: RunRow, word: string): boolean {
  const { id, name, experiment, file, changes, outcome, comment, pinned } = row;
  const settings = Object.entries(row.settings);
  const [, setting, operator, wanted] = /^([\w.]+)(<=|>=|[=<>])(.+)$/.exec(word) ?? [];
  const named = setting ? settings.filter(([path]) => isNamed(path, setting)) : [];
  if (named.length > 0) return named.some(([, shown]) => satisfies(shown, operator, wanted));
  const texts = [
    ...[name, experiment, file, outcome, comment, pinned ? 'pinned' : ''],
    // Other changes also name the settings of the previous run.
    changes === 'no edits' ? changes : '',
    ...settings.map(([path, { text, isDefault }]) => (isDefault ? '' : `${shortName(path)} ${text}`)),
  ];
  return word === id || (word.length >= 4 && id.startsWith(word)) || texts.join(' ').toLowerCase().includes(word);
}

/** The rows that match all words of the filter. A word such as `lr=0.1` or `batch>16` compares a setting. */
export function filterRows(rows: readonly RunRow[], filter = ''): RunRow[] {
  const words = filter
    .toLowerCase()
    .replace(/\s*(<=|>=|[=<>])\s*/g, '$1')
    .split(/\s+/)
    .filter(Boolean);
  return rows.filter((row) => words.every((word) => matches(row, word)));
}
