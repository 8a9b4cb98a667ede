/** Bar charts, for values without an order, such as kinds. */
import { defineChart, type SampleGroup } from '../../api/chart.ts';
import {
  BAND_PARAM,
  besides,
  CAPTION_PARAM,
  chartAxis,
  chartPlace,
  FACET_PARAM,
  FIGURE_PARAMS,
  nameOfGroup,
  OVERLAY_PARAM,
  pointsOf,
  REFERENCE_PARAM,
  REFERENCE_TITLE_PARAM,
  seriesParam,
  TITLE_PARAM,
  TRIALS_PARAM,
  valueScale,
  valueScaleParam,
  Y_LIMIT_PARAMS,
} from '../../charts/index.ts';

export const barChart = defineChart({
  name: 'bar',
  summary: 'One bar per value of x and of `series`.',
  doc: `The bars stand in the order of the axis values, and numbers are sorted in ascending order. If y depends on further axes, each of their values gets its own bar.

Several seeds, references and measured points are drawn as in a \`line\` chart, except that an error bar replaces the band.`,
  params: {
    x: {
      kind: 'figure',
      doc: 'The quantity on the horizontal axis, usually an axis of the sweep. A value without a result, because its runs diverge, keeps an empty slot.',
    },
    y: {
      kind: 'figure',
      isAmount: true,
      spread: true,
      takesSeveral: true,
      doc: 'The height of the bars. `[a, b]` draws several quantities with the same unit.',
    },
    series: seriesParam('bars'),
    yScale: valueScaleParam('the heights'),
    ...TITLE_PARAM,
    ...BAND_PARAM,
    ...REFERENCE_PARAM,
    ...OVERLAY_PARAM,
    ...FIGURE_PARAMS,
    ...TRIALS_PARAM,
    ...FACET_PARAM,
    ...Y_LIMIT_PARAMS,
    ...REFERENCE_TITLE_PARAM,
    ...CAPTION_PARAM,
  },
  examples: ['bar(x: alg, y: time)'],
  build: ({ x, y, yScale: wantedY, band }, data) => {
    const yScale = valueScale(wantedY, data);
    const scales = { xScale: 'linear', yScale, keepNonPositive: true } as const;
    const bars = data.groups.map((group) => ({
      name: nameOfGroup(group, y),
      points: pointsOf(group.samples, { ...scales, band }),
    }));
    const places = placesOf(data.groups);
    const filled = new Set(bars.flatMap(({ points }) => points.map((point) => point.x)));
    return {
      kind: 'bar',
      title: data.title,
      x: chartAxis(x, 'linear'),
      y: chartAxis(y, yScale),
      series: [...bars, ...besides(data, scales)],
      ...(places.some((place) => !filled.has(place)) && { places }),
    };
  },
});

function placesOf(groups: readonly SampleGroup[]): (number | string)[] {
  const found = groups.flatMap(({ samples }) => samples.map(({ values }) => chartPlace(values.x)));
  return [...new Set(found)].filter((place) => place !== undefined);
}
