/** Settings as lists of runs show them: with units, and with the versions of bodies and files, such as `heavy v2`. */
import { formatQuantity } from '../../../base/units/format.ts';
import { type PastRun, textsOf } from '../past-run.ts';
import { POINTS, type RunSetting, shortHash } from './setting.ts';

export interface ShownSetting extends Pick<RunSetting, 'unit' | 'isKind' | 'isDefault'> {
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

/** `runs` are in the order of their start, which numbers the versions. */
export function shownSettings(runs: readonly PastRun[]): readonly ShownSettings[] {
  const all = runs.map((run) => (run.settings?.length ? [...run.settings, ...filesOutsidePlan(run)] : []));
  /** By name, the first run with each hash. */
  const histories = new Map<string, Map<string, string>>();
  const historyOf = (run: PastRun, { path }: RunSetting, name: string): Map<string, string> => {
    // The combinations of values only have versions among runs with the same values.
    const key = `${run.source} ${path} ${name} ${path === POINTS ? keyOfValues(run) : ''}`;
    const history = histories.get(key) ?? new Map<string, string>();
    histories.set(key, history);
    return history;
  };
  for (const [i, run] of runs.entries())
    for (const setting of all[i])
      for (const [name, hash] of setting.versions ?? []) {
        const history = historyOf(run, setting, name);
        if (!history.has(hash)) history.set(hash, run.id);
      }
  return runs.map((run, i) =>
    Object.fromEntries(all[i].map((one) => [one.path, show(one, (name) => historyOf(run, one, name))])),
  );
}

const keyOf = ({ hash, values }: RunSetting): string => hash ?? JSON.stringify(values);

const keyOfValues = ({ settings = [] }: PastRun): string =>
  String(settings.map((setting) => (setting.path === POINTS ? '' : keyOf(setting))));

function show(setting: RunSetting, historyOf: (name: string) => ReadonlyMap<string, string>): ShownSetting {
  const { path, values, count, unit, versions, isKind, isDefault } = setting;
  let otherVersion: ShownSetting['otherVersion'];
  const texts = values.map((value) => {
    if (typeof value === 'number') return printNumber(value, unit);
    const own = versions?.filter(([name]) => name === value) ?? [];
    const history = own.length > 0 ? [...historyOf(value)] : [];
    if (history.length <= 1) return value;
    const places = own.map(([, version]) => history.findIndex(([known]) => known === version));
    otherVersion ??= { name: value, run: history[places[0] === 0 ? 1 : places[0] - 1][1] };
    return `${value} ${places.map((place) => `v${place + 1}`).join(' and ')}`;
  });
  return {
    text: count ? `${texts.join(' … ')} (${count})` : texts.join(', '),
    key: keyOf(setting),
    numbers: values.every((value) => typeof value === 'number') ? values : undefined,
    ...{ unit, isKind, isDefault, otherVersion },
    isOptional: path.startsWith(FILE_PATH) || undefined,
  };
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
