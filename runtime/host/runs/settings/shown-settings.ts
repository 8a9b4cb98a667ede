/** Settings as lists of runs show them: with units, and with the versions of bodies and files, such as `heavy v2`. */
import { formatQuantity } from '../../../base/units/format.ts';
import { type PastRun, textsOf } from '../past-run.ts';
import { POINTS, type RunSetting, shortHash } from './setting.ts';

export interface ShownSetting extends Pick<RunSetting, 'unit' | 'between' | 'isKind' | 'isDefault'> {
  readonly text: string;
  /** Equal for equal settings. */
  readonly key: string;
  /** Present if it has only numbers: all of them, or the ends of a long list. */
  readonly numbers?: readonly number[];
  /** Present if the setting is unknown for some runs, so that its absence is no difference. */
  readonly isOptional?: true;
  /** For a body or file with several versions: a run with the previous version, or with the second one. */
  readonly otherVersion?: { readonly name: string; readonly run: string };
}

/** By path. */
export type ShownSettings = Readonly<Record<string, ShownSetting>>;

/** Begins the path of a setting that is a file of its own. */
export const FILE_PATH = 'file ';

/** The first run with each version of a body or file, by its hash. */
type History = Map<string, string>;

/** `runs` are in the order of their start, which numbers the versions. */
export function shownSettings(runs: readonly PastRun[]): readonly ShownSettings[] {
  const histories = new Map<string, History>();
  const versioned: (() => void)[] = [];
  const all = runs.map((run) => {
    const shown: Record<string, ShownSetting> = {};
    let keys = '';
    for (const setting of run.settings?.length ? [...run.settings, ...filesOutsidePlan(run)] : []) {
      const { path, versions } = setting;
      shown[path] = showPlain(setting);
      // The combinations of values only have versions among runs with the same values. They are the last setting of a plan.
      const scope = `${run.source} ${path} ${path === POINTS ? keys : ''}`;
      keys += shown[path].key;
      if (!versions) continue;
      for (const [name, hash] of versions) {
        const history = histories.get(scope + name) ?? new Map();
        histories.set(scope + name, history.has(hash) ? history : history.set(hash, run.id));
      }
      // Later runs decide whether there are several versions.
      versioned.push(() => {
        shown[path] = { ...shown[path], ...withVersions(setting, (name) => histories.get(scope + name)) };
      });
    }
    return shown;
  });
  for (const addVersions of versioned) addVersions();
  return all;
}

const joined = (texts: readonly string[], count: number | undefined): string =>
  count ? `${texts.join(' … ')} (${count})` : texts.join(', ');

function showPlain(setting: RunSetting): ShownSetting {
  const { path, values, count, between, hash, unit, isKind, isDefault, isUnused } = setting;
  const texts = values.map((value) => (typeof value === 'number' ? printNumber(value, unit) : value));
  return {
    text: isUnused ? 'unused' : joined(texts, count),
    key: hash ?? JSON.stringify(values),
    numbers: !isUnused && values.every((value) => typeof value === 'number') ? values : undefined,
    between,
    unit,
    isKind,
    isDefault,
    isOptional: path.startsWith(FILE_PATH) || undefined,
  };
}

function withVersions(
  { values, count, versions = [] }: RunSetting,
  historyOf: (name: string) => History | undefined,
): Pick<ShownSetting, 'text' | 'otherVersion'> {
  let otherVersion: ShownSetting['otherVersion'];
  const texts = values.map(String).map((name) => {
    const history = [...(historyOf(name) ?? [])];
    const places = versions.flatMap(([own, hash]) =>
      own === name ? history.findIndex(([known]) => known === hash) : [],
    );
    if (history.length <= 1 || places.length === 0) return name;
    otherVersion ??= { name, run: history[places[0] === 0 ? 1 : places[0] - 1][1] };
    return `${name} ${places.map((place) => `v${place + 1}`).join(' and ')}`;
  });
  return { text: joined(texts, count), otherVersion };
}

/** With up to 6 digits, because settings that differ must look different. A cache, because runs share most values. */
function printNumber(value: number, unit = ''): string {
  const key = `${value}${unit}`;
  const text = printed.get(key) ?? formatQuantity(value, unit, 6);
  printed.set(key, text);
  return text;
}

const printed = new Map<string, string>();
const known = new WeakMap<readonly RunSetting[], readonly RunSetting[]>();

/** A plan does not identify the code of plugins, and the files that Python reads outside of the model's folder. */
function filesOutsidePlan(run: PastRun): readonly RunSetting[] {
  const { settings = [], inputs = [], modules = {}, readFiles = {} } = run;
  const cached = known.get(settings);
  if (cached) return cached;
  const planned = new Set(inputs.flatMap((input) => [input.path, ...Object.keys(input.modules ?? {})]));
  const plugins = inputs.filter(({ role }) => role === 'plugin');
  const ofPython = [...Object.keys(modules), ...Object.keys(readFiles)].filter((path) => !planned.has(path));
  const files = [...plugins, ...ofPython.map((path) => ({ path, hash: readFiles[path] }))].map(
    ({ path, hash = shortHash(textsOf(run).get(path) ?? '') }): RunSetting => {
      const name = path.slice(path.lastIndexOf('/') + 1);
      return { path: FILE_PATH + path, values: [name], hash, versions: [[name, hash]], isKind: true };
    },
  );
  known.set(settings, files);
  return files;
}
