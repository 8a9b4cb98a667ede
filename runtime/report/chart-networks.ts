/** What charts know of the networks of an experiment: which ones to draw, and what their metrics depend on. */
import type { ChartData } from '../api/chart.ts';
import type { Expr } from '../api/expr.ts';
import type { NetworkDetail } from '../api/network-picture.ts';
import { isOperation } from '../api/operations.ts';
import type { Chart, Column, Experiment } from '../api/plan.ts';
import { namesIn } from '../base/expr/walk.ts';
import { groupsBy, nameOf } from './chart-groups.ts';
import { freeAxes } from './free-axes.ts';
import type { Results } from './results.ts';

type Axes = Results['grid']['axes'];

function axesRead(exprs: readonly (Expr | null)[], { grid, columns }: Results): Axes {
  const read = freeAxes({ op: 'list', items: exprs.filter((expr) => expr !== null) }, grid, columns);
  return grid.axes.filter(({ name }) => read.has(name));
}

function firstRun(point: number, { finished, nRepeats }: Results) {
  const record = finished[point * nRepeats];
  return record?.type === 'summary' ? record : undefined;
}

/** One per topology. Traffic has one per point, except that only the last message size is taken. */
export function networksIn(detail: NetworkDetail, results: Results, { run }: Experiment): ChartData['networks'] {
  const { grid } = results;
  const hasTraffic = detail === 'traffic' && isOperation('allreduce', run);
  const named = hasTraffic ? grid.axes : axesRead([run.topology], results);
  const ofKinds = axesRead([run.topology, run.algorithm], results);
  const ofSize = hasTraffic ? axesRead([run.size], results).filter((axis) => !ofKinds.includes(axis)) : [];
  const distinguishing = named.filter((axis) => !ofSize.includes(axis));
  return groupsBy(results, distinguishing, []).flatMap(({ points }) =>
    points
      .flatMap((point) => {
        const network = firstRun(point, results)?.network;
        return network && (network.load || !hasTraffic) ? [{ ...network, title: nameOf(grid, point, named, []) }] : [];
      })
      .slice(-1),
  );
}

/** For `freeAxes`: the columns, and each metric of the network as if it were computed from the topology. */
export function withNetworkColumns({ columns, traits = {}, run: { topology } }: Experiment): readonly Column[] {
  if (!topology) return columns;
  const names = Object.keys(traits).filter((name) => traits[name].isOfNetwork);
  return [...names.map((name) => ({ name, unit: '', expr: topology })), ...columns];
}

/** Names the networks whose bisection bandwidth a chart reads, if it is not proved exact. */
export function noteOnBisection({ args }: Chart, results: Results, { run, traits }: Experiment): string | undefined {
  if (!traits?.bisectionBandwidth?.isOfNetwork) return undefined;
  const figures = Object.values(args).flatMap((arg) =>
    arg.is === 'figure' ? [arg.figure] : arg.is === 'figures' ? arg.figures : [],
  );
  if (!figures.some(({ expr }) => namesIn(results.quantities.resolve(expr)).has('bisectionBandwidth')))
    return undefined;
  const isBound = (point: number): boolean => {
    const metrics = firstRun(point, results)?.metrics;
    return metrics?.bisectionBandwidth !== metrics?.bisectionLowerBound;
  };
  const groups = groupsBy(results, axesRead([run.topology], results), []).filter(({ points }) => points.some(isBound));
  const names = groups.map(({ name }) => name).join('; ');
  return groups.length > 0 ? `bisectionBandwidth is an upper bound${names && ` for ${names}`}.` : undefined;
}
