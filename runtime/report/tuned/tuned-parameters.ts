/** Finds which parameters of each method a tuning changes, and which learning rates it leaves. It needs no runs. */

import type { KindValue } from '../../api/expr.ts';
import type { AxisGroup, Experiment, Train } from '../../api/plan.ts';
import { rowsOf } from '../../base/expr/axis-values.ts';
import { beforeRun } from '../../base/expr/before-run.ts';
import { EvaluationError, evaluate } from '../../base/expr/evaluate.ts';
import { sameContent } from '../../base/expr/same-value.ts';
import { rateOf, ratePathOf, ratesIn } from './main-rate.ts';
import { listing, type TunedAxes } from './tuned-axes.ts';

export interface TunedParameters {
  /** Whether a setting changes any argument of the optimizer. */
  readonly isTuned: boolean;
  /** The parameter that gets the value of the axis `lr`, if it has another name. */
  readonly ownName?: string;
  /** The learning rates that no setting changes, such as `outer.lr`. */
  readonly kept: readonly KeptRate[];
}

export interface KeptRate {
  readonly name: string;
  readonly value: number;
}

/** The names that **Tune each method** gives to its axis. Any other name is the user's own, and is shown as written. */
const GENERIC_AXIS = /^lr\d*$/;

/** For each combination of the axes that are no settings. Empty if an optimizer has no value. */
export function tunedParameters(experiment: Experiment, { settings, rate }: TunedAxes): readonly TunedParameters[] {
  const optimizersAt = (row: number): readonly KindValue[] => {
    const atRow = (line: AxisGroup): AxisGroup => listing(line, [rowsOf(line).at(row)!]);
    const axes = experiment.axes.map((line) => (settings.includes(line) ? atRow(line) : line));
    const { grid, scopeAt } = beforeRun({ axes, columns: experiment.columns });
    const { optimizer } = experiment.run as Train;
    return Array.from({ length: grid.nPoints }, (_, point) => evaluate(optimizer, scopeAt(point)) as KindValue);
  };
  try {
    const [firsts, lasts] = [0, -1].map(optimizersAt);
    return firsts.map((first, point): TunedParameters => {
      const name = ratePathOf(first).at(-1);
      const isAxis = GENERIC_AXIS.test(rate.axes[0].name) && rateOf(first) === rowsOf(rate)[0][0];
      const isRenamed = isAxis && name !== 'lr' && rateOf(first) !== rateOf(lasts[point]);
      return {
        isTuned: !sameContent(first, lasts[point]),
        ...(isRenamed && { ownName: name }),
        kept: keptRates(first, lasts[point]),
      };
    });
  } catch (error) {
    if (error instanceof EvaluationError) return [];
    throw error;
  }
}

/** A search can also choose among optimizers, which need not have the same parameters. */
function keptRates(first: KindValue, last: KindValue): readonly KeptRate[] {
  const ratesOf = (optimizer: KindValue): readonly KeptRate[] =>
    ratesIn(optimizer).map((path) => ({ name: path.join('.'), value: Number(rateOf(optimizer, path)) }));
  const later = ratesOf(last);
  return ratesOf(first).filter((rate) => later.some((other) => other.name === rate.name && other.value === rate.value));
}
