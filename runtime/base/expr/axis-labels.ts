/**
 * Chart arguments such as `rowLabels` have a text for each value of an axis, by position. When the values of an
 * experiment are replaced, thinned or reordered, each text must stay with its value.
 */

import type { Value } from '../../api/expr.ts';
import type { Chart, Experiment } from '../../api/plan.ts';
import { toAxisValue } from './axis-values.ts';
import { createGrid } from './grid.ts';
import { sameContent, sameValue } from './same-value.ts';

/** The arguments of a chart that label the values of an axis: `rowLabels` for `row`. */
export function axisLabelsOf({ args }: Chart): readonly { param: string; axis: string; texts: readonly string[] }[] {
  return Object.entries(args).flatMap(([name, arg]) => {
    const param = `${name}Labels`;
    const labels = args[param];
    const texts = labels?.is === 'value' ? [labels.value].flat() : [];
    const areTexts = texts.length > 0 && texts.every((text) => typeof text === 'string');
    return arg.is === 'axis' && areTexts ? [{ param, axis: arg.name, texts }] : [];
  });
}

/**
 * `changed` with the labels that its values have in `written`. Other values get an empty text, and show themselves.
 * Labels that differ from the written ones were given for the new values, and stay.
 */
export function withLabelsOf(written: Experiment, changed: Experiment): Experiment {
  const charts = changed.charts.map((chart, place) => {
    const args = { ...chart.args };
    const before = axisLabelsOf(written.charts[place] ?? chart);
    for (const { param, axis, texts } of axisLabelsOf(chart)) {
      if (!sameValue(texts, before.find((one) => one.param === param)?.texts)) continue;
      const [known, values] = [written, changed].map((one) => valuesOfAxis(one, axis));
      const positions = values.map((value) => positionIn(known, value));
      if (positions.some((position, i) => position !== i))
        args[param] = { is: 'value', value: positions.map((position) => texts[position] ?? '') };
    }
    return { ...chart, args };
  });
  return { ...changed, charts };
}

const valuesOfAxis = ({ axes }: Experiment, axis: string): readonly Value[] =>
  createGrid(axes.filter((group) => group.axes.some(({ name }) => name === axis))).valuesOf(axis);

/** By label first, so that `sgd(rate)` keeps its text if the constant `rate` changes. */
function positionIn(known: readonly Value[], value: Value): number {
  const named = known.findIndex((one) => toAxisValue(one) === toAxisValue(value));
  return named >= 0 ? named : known.findIndex((one) => sameContent(rounded(one), rounded(value)));
}

/** A range computes 0.30000000000000004 for 0.3. */
const rounded = (value: Value): Value => (typeof value === 'number' ? Number(value.toPrecision(14)) : value);
