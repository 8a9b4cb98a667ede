/** The Vega-Lite channels that give series the labels, colours, markers and dashes of all other outputs. */

import type { SeriesChartModel } from '../../api/report.ts';
import { FORMS, styleOf } from '../drawing/chart-forms.ts';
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

/** `color` is for all layers, and `ofResults` has further channels for the series without a role. */
export function lookChannels(chart: SeriesChartModel): { color: Specification; ofResults: Specification } {
  const { kind, series } = chart;
  const firsts = [...series.keys()].filter((i) => series.findIndex(({ name }) => name === series[i].name) === i);
  const domain = firsts.map((i) => series[i].name);
  const styles = firsts.map((i) => styleOf(chart, series[i], i));
  const labels = firsts.map((i) => seriesLooks(series)[i].label);
  // The data keep the full names. JSON strings are valid string literals of Vega's expressions.
  const legend = { labelExpr: `${JSON.stringify(labels)}[indexof(${JSON.stringify(domain)}, datum.value)]` };
  const channel = (range: readonly (string | readonly number[])[]): Specification => ({
    field: 'series',
    type: 'nominal',
    title: null,
    sort: domain,
    scale: { domain, range },
    ...(labels.some((label, i) => label !== domain[i]) && { legend }),
  });
  const color = channel(styles.map(({ ink }) => fileColour(ink).colour));
  if (FORMS[kind].isGrouped) return { color, ofResults: coloursOfBars(chart) };
  const shape = channel(styles.map(({ marker }) => SHAPES[marker?.shape ?? 'circle']));
  const strokeDash = channel(styles.map(({ line }) => (line?.dash.length ? line.dash : SOLID)));
  return { color, ofResults: { shape, ...(FORMS[kind].isConnected && { strokeDash }) } };
}

function coloursOfBars({ series }: SeriesChartModel): Specification {
  const [first, ...others] = series.filter(({ role }) => !role);
  const bars = others.length === 0 && first?.look?.bars;
  if (!bars) return {};
  const scale = {
    domain: bars.map(({ x }) => x),
    range: bars.map(({ colour }) => fileColour({ series: colour }).colour),
  };
  return { color: undefined, fill: { field: 'x', type: 'nominal', scale, legend: null } };
}
