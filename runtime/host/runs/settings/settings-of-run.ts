/** The settings of a run. The plan of a search has only examples of its values, which its ranges and trials replace. */
import type { Experiment } from '../../../api/plan.ts';
import type { AxisValue, RunRecord } from '../../../api/run.ts';
import { rowsOf, toAxisValue } from '../../../base/expr/axis-values.ts';
import { beforeRun, spreadPoints } from '../../../base/expr/before-run.ts';
import { createGrid } from '../../../base/expr/grid.ts';
import { groupAt } from '../../../base/expr/row-at.ts';
import { axisValueAt } from '../../../report/results/results.ts';
import { isValid, pointsOfAnswer, rankedTrials } from '../../../report/search/rank-trials.ts';
import { triedPoints } from '../../../report/search/trials.ts';
import { compareValues, POINTS, type PointSettings, type RunSetting, SEARCH, type SettingValue } from './setting.ts';
import { createPointSettings, settingsOfPlan } from './settings-of-plan.ts';

type Axes = Readonly<Record<string, AxisValue>>;
type SettingsAt = (axes: Axes) => PointSettings;

/** Combinations of the other axes at which a range is evaluated. */
const MAX_EXAMPLES = 100;

/** `records` are absent before the run has ended. `planned` are the settings from its start. */
export function settingsOfRun(
  experiment: Experiment,
  seed = experiment.seed,
  records?: readonly RunRecord[],
  planned = settingsOfPlan(experiment, seed),
): readonly RunSetting[] {
  if (!experiment.search || planned.length === 0) return planned;
  const settingsAt = createSettingsAt(experiment);
  const ranges = rangesOf(experiment, settingsAt);
  const searches = triedPoints(experiment, records ?? []);
  const trials = searches.map((search) => search.map(({ axes }) => settingsAt(axes)));
  const answers = searches
    .flatMap((search) => pointsOfAnswer(rankedTrials(experiment, search)).filter(isValid))
    .map(({ axes }) => settingsAt(axes));
  return planned.map((setting): RunSetting => {
    const { path, unit } = setting;
    if (path === SEARCH) return records ? { ...setting, hasTrials: true } : setting;
    const range = ranges.get(path);
    const isSearched = range || (path !== POINTS && trials.some((search) => valuesIn(search, path).length > 1));
    if (!isSearched) return setting;
    const found = { tried: valuesIn(trials.flat(), path), best: valuesIn(answers, path) };
    return range ? { path, values: range, ...(unit && { unit }), isRange: true, ...found } : { ...setting, ...found };
  });
}

function createSettingsAt(experiment: Experiment): SettingsAt {
  const { axes: groups, columns } = experiment;
  const settingsIn = createPointSettings(experiment);
  const known = new Map<string, PointSettings>();
  return (axes) => {
    const key = JSON.stringify(axes);
    const scopeOf = () => beforeRun({ axes: groups.map((group) => groupAt(group, axes)), columns }).scopeAt(0);
    if (!known.has(key)) known.set(key, settingsIn(scopeOf));
    return known.get(key) as PointSettings;
  };
}

/** The ends of the settings that change along a continuous range, by path. */
function rangesOf({ axes }: Experiment, settingsAt: SettingsAt): ReadonlyMap<string, readonly SettingValue[]> {
  const grid = createGrid(axes);
  const examples = spreadPoints(grid.nPoints, MAX_EXAMPLES).map((point) =>
    Object.fromEntries(grid.axes.map(({ name }) => [name, axisValueAt(grid, point, name)])),
  );
  const lines = axes
    .filter(({ searched }) => searched?.form === 'between')
    .flatMap((group) =>
      examples.map((example) =>
        rowsOf(group).map(([value]) => settingsAt({ ...example, [group.axes[0].name]: toAxisValue(value) })),
      ),
    );
  const paths = lines.flatMap((line) =>
    Object.keys(Object.assign({}, ...line)).filter((path) => valuesIn(line, path).length > 1),
  );
  return new Map(
    [...new Set(paths)].map((path) => {
      const values = valuesIn(lines.flat(), path);
      return [path, [values[0], values[values.length - 1]]];
    }),
  );
}

const valuesIn = (points: readonly PointSettings[], path: string): SettingValue[] =>
  [...new Set(points.flatMap((point) => point[path]?.value ?? []))].sort(compareValues);
