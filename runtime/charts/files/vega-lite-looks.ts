/** The Vega-Lite channels that give series the labels, colours, markers and dashes of all other outputs. */

import type { SeriesChartModel } from '../../api/report.ts';
import { FORMS, styleOf } from '../drawing/chart-forms.ts';
import { drawnAxes } from '../drawing/drawn-axes.ts';
import { seriesLooks } from '../drawing/series-looks.ts';
import type { Marker } from '../drawing/shape.ts';
import { fileColour } from './file-colours.ts';
import type { Specification } from './vega-lite.ts';

const SHAPES: Readonly<Record<Marker, string>> = {
  circle: 'circle',
  rect: 'square',
  triangle: 'triangle-up',
  rectRot: 'diamond',
  star: 'M0,-1L.25,-.3L1,-.3L.4,.15L.6,.9L0,.45L-.6,.9L-.4,.15L-1,-.3L-.25,-.3Z',
  crossRot: 'M-1,-.7L-.7,-1L0,-.3L.7,-1L1,-.7L.3,0L1,.7L.7,1L0,.3L-.7,1L-1,.7L-.3,0Z',
};
const SOLID = [1, 0];
/** A legend cannot show both markers and dashes. */
const LINE_SYMBOLS = { symbolType: 'stroke', symbolSize: 600, symbolStrokeWidth: 2 } as const;

/** Charts below each other would otherwise share one scale, whatever their series are. */
export const OWN_LEGENDS = {
  scale: {
    color: 'independent',
    fill: 'independent',
    opacity: 'independent',
    shape: 'independent',
    strokeDash: 'independent',
  },
} as const;

/** A Vega expression that maps a field of the datum. JSON strings are valid string literals there. */
const lookup = (keys: readonly string[], results: readonly string[], field: string): string =>
  `${JSON.stringify(results)}[indexof(${JSON.stringify(keys)}, datum.${field})]`;

/** The data keep their full names. */
function relabelled(values: readonly string[], labels: readonly string[]): Specification | undefined {
  if (labels.every((label, i) => label === values[i])) return undefined;
  return { labelExpr: lookup(values, labels, 'value') };
}

/** For an x axis of names. */
export function labelsOfPlaces(chart: SeriesChartModel): Specification {
  const { groups = [], labelOf } = drawnAxes(chart);
  const axis = groups.every((group) => typeof group === 'string') && relabelled(groups, groups.map(labelOf));
  return axis ? { axis } : {};
}

/** `color` is for all layers, and `ofResults` has further channels for the series without a role. */
export function lookChannels(chart: SeriesChartModel): { color: Specification; ofResults: Specification } {
  const { kind, series } = chart;
  const firsts = [...series.keys()].filter((i) => series.findIndex(({ name }) => name === series[i].name) === i);
  const domain = firsts.map((i) => series[i].name);
  const styles = firsts.map((i) => styleOf(chart, series[i], i));
  const labels = firsts.map((i) => seriesLooks(series)[i].label);
  const { isGrouped, isConnected } = FORMS[kind];
  const legend = { ...relabelled(domain, labels), labelLimit: 0, symbolOpacity: 1, ...(isConnected && LINE_SYMBOLS) };
  const channel = (range: readonly (string | readonly number[])[]): Specification => ({
    field: 'series',
    type: 'nominal',
    title: null,
    sort: domain,
    scale: { domain, range },
    legend,
  });
  const color = channel(styles.map(({ ink }) => fileColour(ink).colour));
  if (isGrouped) return { color, ofResults: coloursOfBars(chart) };
  const shapes = styles.map(({ marker }) => SHAPES[marker?.shape ?? 'circle']);
  if (!isConnected) return { color, ofResults: { shape: channel(shapes) } };
  const strokeDash = channel(styles.map(({ line }) => (line?.dash.length ? line.dash : SOLID)));
  return { color, ofResults: { shape: { value: { expr: lookup(domain, shapes, 'series') } }, strokeDash } };
}

function coloursOfBars({ series }: SeriesChartModel): Specification {
  const own = series.filter(({ role }) => !role);
  const bars = [...new Map(own.flatMap(({ look }) => look?.bars ?? []).map((bar) => [bar.x, bar])).values()];
  if (bars.length === 0) return {};
  const scale = {
    domain: bars.map(({ x }) => x),
    range: bars.map(({ colour }) => fileColour({ series: colour }).colour),
  };
  // Vega-Lite has no hatching.
  const shades = { domain: own.map(({ name }) => name), range: own.map((_, i) => 1 - i / own.length) };
  return {
    color: undefined,
    fill: { field: 'x', type: 'nominal', scale, legend: null },
    ...(own.length > 1 && { opacity: { field: 'series', type: 'ordinal', title: null, scale: shades } }),
  };
}
