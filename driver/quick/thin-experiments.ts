/**
 * `--quick`: reduces the experiments of a file to a few points and seeds, to see within seconds whether they run. The
 * time is estimated, not measured, so that the same file gives the same results on every machine.
 */
import { createTimes, estimateSeconds, type Times } from '../../language/semantics/estimates/estimate-time.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Expr, Value } from '../../runtime/api/expr.ts';
import type { AxisGroup, AxisValues, Experiment } from '../../runtime/api/plan.ts';
import { withLabelsOf } from '../../runtime/base/expr/axis-labels.ts';
import { rowsOf } from '../../runtime/base/expr/axis-values.ts';
import { countRuns } from '../../runtime/base/expr/searched-axes.ts';
import { count } from '../count.ts';
import { type ChosenGrid, chooseGrids, type GridRequest } from './choose-grids.ts';
import { rankRows } from './rank-rows.ts';

/** Estimated s for all runs of a file. */
export const QUICK_SECONDS = 2.5;

/** More seeds improve the mean, but do not show more about whether the experiment runs. */
const QUICK_SEEDS = 2;

/** s assumed for a run without an estimate, such as one with an open end. */
const UNKNOWN = 0.1;

export interface Thinned {
  readonly experiment: Experiment;
  /** Axes with fewer values. */
  readonly thinnedAxes: readonly string[];
  /** Number of seeds in the file, if fewer are run. */
  readonly allSeeds?: number;
  /** Descriptions of what was left out: `3 of 12 values of size`. */
  readonly notes: readonly string[];
  /** Estimated s of all runs. */
  readonly seconds: number;
}

export function thinExperiments(experiments: readonly Experiment[], catalog: Catalog): readonly Thinned[] {
  const grids = experiments.filter(({ search }) => !search);
  const requests = grids.map((experiment) => gridRequestOf(experiment, catalog));
  const found = chooseGrids(requests, QUICK_SECONDS).map((chosen, i) => thinned(grids[i], requests[i].allRows, chosen));
  return experiments.map((one) => found[grids.indexOf(one)] ?? shortSearch(one, catalog));
}

/** Enough to see that the runs work; the best point needs more. */
const QUICK_RUNS = 6;

function shortSearch(experiment: Experiment, catalog: Catalog): Thinned {
  const nRuns = countRuns(experiment);
  const runs = Math.min(nRuns, QUICK_RUNS);
  const search = experiment.search && { ...experiment.search, budget: { runs }, isQuick: true as const };
  const short = { ...experiment, search, repeat: 1 };
  return {
    experiment: short,
    thinnedAxes: [],
    notes: [`${runs} runs of the search`],
    seconds: ((estimateSeconds(short, catalog) ?? UNKNOWN * countRuns(short)) / countRuns(short)) * runs,
  };
}

type Rows = readonly (readonly Value[])[];

function gridRequestOf(experiment: Experiment, catalog: Catalog): GridRequest & { readonly allRows: readonly Rows[] } {
  const { axes, repeat } = experiment;
  const allRows = axes.map(rowsOf);
  const secondsAt = firstAskedAt(createTimes(experiment, catalog));
  return {
    allRows,
    candidates: axes.map((group, g) => rankRows(group, allRows[g], experiment)),
    seeds: Math.min(repeat, QUICK_SEEDS),
    secondsAt: (rows) => secondsAt(rows.reduce((point, row, g) => point * allRows[g].length + row, 0)),
  };
}

/** Adds the time to build a network and schedule to the first point that needs them. */
function firstAskedAt({ secondsAt, builtAt }: Times): (point: number) => number {
  const built = new Set<string>();
  const asked = new Map<number, number>();
  return (point) => {
    const known = asked.get(point);
    if (known !== undefined) return known;
    const shared = builtAt(point);
    const extra = shared && !built.has(shared.key) ? shared.seconds : 0;
    if (shared) built.add(shared.key);
    const seconds = (secondsAt(point) ?? UNKNOWN) + extra;
    asked.set(point, seconds);
    return seconds;
  };
}

function thinned(
  experiment: Experiment,
  allRows: readonly Rows[],
  { rows, seeds: repeat, seconds }: ChosenGrid,
): Thinned {
  const lines = experiment.axes.map((group, g) => thinnedLine(group, allRows[g], rows[g]));
  const notes = lines.flatMap(({ note }) => note ?? []);
  const isFewer = repeat < experiment.repeat;
  return {
    experiment: withLabelsOf(experiment, {
      ...experiment,
      axes: lines.map(({ group }) => group),
      allAxes: experiment.axes,
      repeat,
    }),
    thinnedAxes: lines.flatMap(({ note, group }) => (note ? group.axes.map(({ name }) => name) : [])),
    ...(isFewer && { allSeeds: experiment.repeat }),
    notes: isFewer ? [...notes, `${repeat} of ${count(experiment.repeat, 'seed')}`] : notes,
    seconds,
  };
}

function thinnedLine(
  group: AxisGroup,
  rows: Rows,
  kept: readonly number[],
): { readonly group: AxisGroup; readonly note?: string } {
  if (kept.length === rows.length) return { group };
  const names = group.axes.map(({ name }) => name).join(', ');
  return {
    group: { ...group, values: listOf(group.values, rows, kept) },
    note: `${kept.length} of ${rows.length} values of \`${names}\``,
  };
}

/** Keeps the expressions of a list; values of a range, which are numbers, become literals. */
function listOf(values: AxisValues, rows: Rows, kept: readonly number[]): AxisValues {
  const literal = (value: Value): Expr => ({ op: 'literal', value: value as number });
  return { form: 'list', rows: kept.map((r) => (values.form === 'list' ? values.rows[r] : rows[r].map(literal))) };
}
