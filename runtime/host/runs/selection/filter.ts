/** Parses a filter of runs into words and comparisons, and matches rows against them. */
import { compareWithinRounding } from '../../../base/numbers/rounding.ts';
import { baseUnitOf } from '../../../base/units/dimension.ts';
import { parseNumber, parseQuantity } from '../../../base/units/quantity.ts';
import { findUnit, UNITS, type UnitInfo } from '../../../base/units/unit-table.ts';
import { pathEnd } from '../distinct-paths.ts';
import type { RunRow } from '../run-rows.ts';
import { shortName } from '../settings/setting-columns.ts';
import type { ShownSetting } from '../settings/shown-settings.ts';
import { metricNamed, metricValue, type SelectedRow } from './run-points.ts';

/** `lr<0.1` */
export interface Comparison {
  readonly word: string;
  readonly name: string;
  readonly operator: string;
  readonly wanted: string;
}

export interface Filter {
  readonly words: readonly string[];
  readonly ofSettings: readonly Comparison[];
  readonly ofMetrics: readonly Comparison[];
}

/** Marks a name as a metric, although a setting has it too: `metrics.steps`. */
export const METRIC_PREFIX = 'metrics.';

export const withoutPrefix = (name: string): string =>
  name.startsWith(METRIC_PREFIX) ? name.slice(METRIC_PREFIX.length) : name;

const COMPARISON = /^([\p{L}\w.]+)(<=|>=|!=|[=<>])(.+)$/u;

/** `rows` decide which names are settings. */
export function parseFilter(text: string, rows: readonly RunRow[]): Filter {
  const words: string[] = [];
  const ofSettings: Comparison[] = [];
  const ofMetrics: Comparison[] = [];
  for (const word of wordsOf(text)) {
    const [, name, operator, wanted] = COMPARISON.exec(word) ?? [];
    const comparison = { word, name, operator, wanted };
    if (!name) words.push(word);
    else if (comparesSetting(comparison, rows)) ofSettings.push(comparison);
    else ofMetrics.push({ ...comparison, name: withoutPrefix(name) });
  }
  return { words, ofSettings, ofMetrics };
}

/** A comparison is one word, also if it is written with blanks: `size >= 1 MiB`. All words must match, so `and` adds nothing. */
const wordsOf = (filter: string): string[] =>
  filter
    .replace(/\s*(<=|>=|[!=]=|[=<>])\s*/g, (_, operator: string) => (operator === '==' ? '=' : operator))
    .replace(/([=<>]-?[\d_.]+(?:e[+-]?\d+)?)\s+(?=(\S+))/gi, (spaced, start: string, next: string) =>
      unitNamed(next) ? start : spaced,
    )
    .split(/\s+/)
    .filter(Boolean)
    .filter((word, index) => index === 0 || !/^(and|&&)$/i.test(word));

/** A number cannot match a setting that has only words: `loss<0.6` is not about the loss function of a network. */
function comparesSetting({ name, operator, wanted }: Comparison, rows: readonly RunRow[]): boolean {
  const needsNumber = operator !== '!=' && /^-?[\d.]/.test(wanted);
  return needsNumber ? isNumericSetting(name, rows) : rows.some((row) => settingsNamed(row, name).length > 0);
}

/** Such a setting hides a metric of the same name, in filters and in orders. */
export function isNumericSetting(name: string, rows: readonly RunRow[]): boolean {
  const canBeNumber = (shown: ShownSetting): boolean => shown.isUnused || /(?:^|[ [])-?\d/.test(shown.text);
  return rows.some((row) => settingsNamed(row, name).some(canBeNumber));
}

/** Whether `name` is the path of a setting, or its end. */
export const isNamed = (path: string, name: string): boolean =>
  `.${path.toLowerCase()}`.endsWith(`.${name.toLowerCase()}`) || shortName(path).toLowerCase() === name.toLowerCase();

export const settingsNamed = ({ settings }: RunRow, name: string): ShownSetting[] =>
  Object.keys(settings)
    .filter((path) => isNamed(path, name))
    .map((path) => settings[path]);

/** By operator, for the result of `compareWithinRounding`. None holds for NaN. */
const HOLDS: Readonly<Record<string, (difference: number) => boolean>> = {
  '=': (difference) => difference === 0,
  '!=': (difference) => Math.abs(difference) > 0,
  '<': (difference) => difference < 0,
  '<=': (difference) => difference <= 0,
  '>': (difference) => difference > 0,
  '>=': (difference) => difference >= 0,
};

/** A filter in lower case may also spell its units so. Otherwise the case matters: `Gb/s` is not `GB/s`. */
const unitNamed = (symbol: string): UnitInfo | undefined =>
  UNITS.find((unit) => unit.symbol.toLowerCase() === symbol) ?? findUnit(symbol);

/** In base units; `NaN` unless `wanted` is a number, or a quantity that can be compared with one in `baseUnit`. */
export function numberIn(wanted: string, baseUnit = ''): number {
  const [, minus, amount, symbol] = /^(-?)([\d_.]+(?:e[+-]?\d+)?)(\D+)$/i.exec(wanted) ?? [];
  const unit = symbol ? unitNamed(symbol) : undefined;
  if (!unit) return parseNumber(wanted);
  const quantity = parseQuantity(`${parseNumber(amount)} ${unit.symbol}`);
  if (!quantity || baseUnitOf(unit.dimension) !== baseUnit) return Number.NaN;
  return minus ? -quantity.value : quantity.value;
}

const isSameText = (text: string, wanted: string): boolean =>
  text.replaceAll(' ', '').toLowerCase() === wanted.toLowerCase();

/** A sweep satisfies a comparison if one of its values does, and `!=` if none is equal. A search has the values that it tried. */
function satisfies(shown: ShownSetting, operator: string, wanted: string): boolean {
  if (operator === '!=') return !satisfies(shown, '=', wanted);
  const { unit, numbers = [], between = [], tried = [...numbers, ...between] } = shown;
  const number = numberIn(wanted, unit);
  if (tried.some((one) => typeof one === 'number' && HOLDS[operator](compareWithinRounding(one, number)))) return true;
  return operator === '=' && spellingsOf(shown).some((text) => isSameText(text, wanted));
}

/** Bodies and files are also found without their version and folder. */
function spellingsOf({ text, between = [], tried, isKind, versionTexts = {} }: ShownSetting): readonly string[] {
  const listed = tried
    ? [...tried, ...Object.values(versionTexts)]
    : [text, ...text.replace(/ … (.*) \(\d+\)$/, ', $1').split(', '), ...between];
  const texts = listed.map(String).flatMap((value) => [value, value.replace(/ v\d+$/, '')]);
  return isKind ? [...texts, ...texts.map((value) => pathEnd(value))] : texts;
}

export function hasWord(row: RunRow, typed: string): boolean {
  const { id, name, experiment, file, fileLabel, changes, edits, outcome, comment, pinned } = row;
  const texts = [
    ...[name, experiment, file, fileLabel, outcome, comment, pinned ? 'pinned' : ''],
    ...edits,
    // Other changes also name the settings of the previous run.
    changes === 'no edits' ? changes : '',
    ...Object.entries(row.settings).map(([path, { text, isDefault, between = [], tried = between }]) =>
      isDefault ? '' : `${shortName(path)} ${text} ${tried.join(' ')}`,
    ),
  ];
  const word = typed.toLowerCase();
  return word === id || (word.length >= 4 && id.startsWith(word)) || texts.join(' ').toLowerCase().includes(word);
}

/** In a run without the name, a comparison is searched as text, such as the note `k=3`. */
export function meetsSetting(row: RunRow, { word, name, operator, wanted }: Comparison): boolean {
  const named = settingsNamed(row, name);
  if (named.length === 0) return hasWord(row, word);
  const isSatisfied = (shown: ShownSetting): boolean => satisfies(shown, operator, wanted);
  return operator === '!=' ? named.every(isSatisfied) : named.some(isSatisfied);
}

/** A missing value meets no comparison. */
export function meetsMetric(row: SelectedRow, { word, name, operator, wanted }: Comparison): boolean {
  const metric = metricNamed(row, name);
  if (!metric) return hasWord(row, word);
  const value = metricValue(row, name);
  if (typeof value === 'number') return HOLDS[operator](compareWithinRounding(value, numberIn(wanted, metric.unit)));
  return value !== null && operator === (isSameText(String(value), wanted) ? '=' : '!=');
}
