/** Sorts and filters the table of runs. */
import { baseUnitOf } from '../../base/units/dimension.ts';
import { parseNumber, parseQuantity } from '../../base/units/quantity.ts';
import { findUnit, UNITS, type UnitInfo } from '../../base/units/unit-table.ts';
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

/** A filter in lower case may also spell its units so. Otherwise the case matters: `Gb/s` is not `GB/s`. */
const unitNamed = (symbol: string): UnitInfo | undefined =>
  findUnit(symbol) ?? UNITS.find((unit) => unit.symbol.toLowerCase() === symbol);

/** In base units; `NaN` unless `wanted` is a number, or a quantity that can be compared with one in `baseUnit`. */
function numberIn(wanted: string, baseUnit = ''): number {
  const [, amount, symbol] = /^([\d_.]+(?:e[+-]?\d+)?)(\D+)$/i.exec(wanted) ?? [];
  const unit = symbol ? unitNamed(symbol) : undefined;
  if (!unit) return parseNumber(wanted);
  const quantity = parseQuantity(`${parseNumber(amount)} ${unit.symbol}`);
  return quantity && baseUnitOf(unit.dimension) === baseUnit ? quantity.value : Number.NaN;
}

/** A sweep satisfies a comparison if one of its values does, and `!=` if none is equal. Texts are compared without blanks. */
function satisfies(shown: ShownSetting, operator: string, wanted: string): boolean {
  if (operator === '!=') return !satisfies(shown, '=', wanted);
  const { text, unit, numbers = [], between = [] } = shown;
  const number = numberIn(wanted, unit);
  if ([...numbers, ...between].some((one) => typeof one === 'number' && COMPARISONS[operator](one, number)))
    return true;
  const listed = [...text.replace(/ … (.*) \(\d+\)$/, ', $1').split(', '), ...between.map(String)];
  const values = [text, ...listed].flatMap((value) => [value, value.replace(/ v\d+$/, '')]);
  return operator === '=' && values.some((value) => value.replaceAll(' ', '').toLowerCase() === wanted.toLowerCase());
}

const COMPARISON = /^([\w.]+)(<=|>=|!=|[=<>])(.+)$/;

function matches(row: RunRow, typed: string): boolean {
  const { id, name, experiment, file, changes, edits, outcome, comment, pinned } = row;
  const settings = Object.entries(row.settings);
  const [, setting, operator, wanted] = COMPARISON.exec(typed) ?? [];
  const named = setting ? settings.filter(([path]) => isNamed(path, setting)) : [];
  const isSatisfied = ([, shown]: [string, ShownSetting]): boolean => satisfies(shown, operator, wanted);
  if (named.length > 0) return operator === '!=' ? named.every(isSatisfied) : named.some(isSatisfied);
  const texts = [
    ...[name, experiment, file, outcome, comment, pinned ? 'pinned' : ''],
    ...edits,
    // Other changes also name the settings of the previous run.
    changes === 'no edits' ? changes : '',
    ...settings.map(([path, { text, isDefault, between = [] }]) =>
      isDefault ? '' : `${shortName(path)} ${text} ${between.join(' ')}`,
    ),
  ];
  const word = typed.toLowerCase();
  return word === id || (word.length >= 4 && id.startsWith(word)) || texts.join(' ').toLowerCase().includes(word);
}

/** A comparison is one word, also if it is written with blanks: `size >= 1 MiB`. */
const wordsOf = (filter: string): string[] =>
  filter
    .replace(/\s*(<=|>=|[!=]=|[=<>])\s*/g, (_, operator: string) => (operator === '==' ? '=' : operator))
    .replace(/([=<>][\d_.]+(?:e[+-]?\d+)?)\s+(?=(\S+))/gi, (spaced, start: string, next: string) =>
      unitNamed(next) ? start : spaced,
    )
    .split(/\s+/)
    .filter(Boolean);

/** The rows that match all words of the filter. A word such as `lr=0.1` or `batch>16` compares a setting. */
export function filterRows(rows: readonly RunRow[], filter = ''): RunRow[] {
  const words = wordsOf(filter);
  return rows.filter((row) => words.every((word) => matches(row, word)));
}

/** The names that the filter compares, but that no row has as a setting. */
export const unknownSettings = (rows: readonly RunRow[], filter = ''): string[] =>
  wordsOf(filter)
    .flatMap((word) => COMPARISON.exec(word)?.[1] ?? [])
    .filter((name) => !rows.some(({ settings }) => Object.keys(settings).some((path) => isNamed(path, name))));
