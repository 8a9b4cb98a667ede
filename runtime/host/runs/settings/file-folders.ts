/** Adds folders to the data files of runs where their names are equal, so that they do not look like versions of one file. */
import { distinctPaths, pathEnd } from '../distinct-paths.ts';
import type { PastRun } from '../past-run.ts';
import { type RunSetting, shortHash, type Version } from './setting.ts';

/** Returns the function that renames the files in a setting of one of these runs. */
export function createFileNamer(runs: readonly PastRun[]): (setting: RunSetting, run: PastRun) => RunSetting {
  const urls = new Map<string, string>();

  function urlOf(path: string, { source }: PastRun): string {
    const key = `${source} ${path}`;
    if (!urls.has(key)) {
      const address = path.split('/').map(encodeURIComponent).join('/');
      urls.set(key, URL.canParse(address, source) ? new URL(address, source).href : path);
    }
    return urls.get(key) as string;
  }

  const labels = distinctPaths(runs.flatMap((run) => dataOf(run).map(({ path }) => urlOf(path, run))));
  return (setting, run) => {
    const { values, count, versions } = setting;
    if (labels.size === 0 || !versions) return setting;
    const renamed = versions.map((version): Version => {
      const path = inputPathOf(version, run);
      return [(path && labels.get(urlOf(path, run))) || version[0], version[1]];
    });
    const named = values.flatMap((value): RunSetting['values'] => {
      const names = renamed.filter((_, i) => versions[i][0] === value).map(([name]) => name);
      return names.length === 0 ? [value] : names.sort().slice(0, count ? 1 : undefined);
    });
    return { ...setting, values: [...new Set(named)], versions: renamed };
  };
}

const dataOf = ({ inputs = [] }: PastRun) => inputs.filter(({ role }) => role === 'data');

/** The inputs of a run include the files of the other experiments in its source. Without a stored path, the contents decide. */
function inputPathOf([name, version, end]: Version, run: PastRun): string | undefined {
  const namesakes = dataOf(run).filter(({ path }) => pathEnd(path) === name);
  if (namesakes.length <= 1) return namesakes[0]?.path;
  const equal = namesakes.filter(({ hash, text = '' }) => (hash ?? shortHash(text)).startsWith(version));
  const paths = (equal.length > 0 ? equal : namesakes).map(({ path }) => path);
  if (paths.length === 1) return paths[0];
  if (end === undefined) return undefined;
  const nShared = (path: string): number =>
    end.split('/').filter((_, i) => pathEnd(path, i + 1) === pathEnd(end, i + 1)).length;
  return paths.sort((a, b) => nShared(b) - nShared(a) || a.length - b.length)[0];
}
