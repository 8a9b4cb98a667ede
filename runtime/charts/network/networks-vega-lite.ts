/** The networks of a chart as Vega-Lite views. */
import type { NetworksModel } from '../../api/report.ts';
import { unicodeText } from '../drawing/text-spans.ts';
import { fitNetwork } from './fit-network.ts';

/** px */
const SIZE = 320;

export function networksView({ plots, value }: NetworksModel): Record<string, unknown> {
  const color = value
    ? {
        field: 'value',
        type: 'quantitative',
        title: `${value.label}${value.unit && ` [${value.unit}]`}`,
        scale: { zero: true },
      }
    : { field: 'class', type: 'nominal' };
  const position = {
    x: { field: 'x', type: 'quantitative', scale: null, axis: null },
    y: { field: 'y', type: 'quantitative', scale: null, axis: null },
  };
  const concat = plots.map((plot) => {
    const { points, cables, linesOf, height } = fitNetwork(plot, { x: 0, y: 0, width: SIZE, height: SIZE }, 6);
    const segments = cables.flatMap((_, cable) =>
      linesOf(cable).flatMap((line) =>
        line.slice(1).map(([x2, y2], i) => ({
          x: line[i][0],
          y: line[i][1],
          x2,
          y2,
          class: plot.classes[cable] || 'cable',
          value: plot.values?.[cable],
        })),
      ),
    );
    const idle = new Set(plot.idleRanks);
    const vertices = points.map(([x, y], vertex) => ({
      x,
      y,
      vertex: idle.has(vertex) ? 'idle rank' : vertex < plot.nRanks ? 'rank' : 'switch',
    }));
    return {
      title: unicodeText(plot.title),
      width: SIZE,
      height: Math.ceil(height),
      layer: [
        {
          data: { values: segments },
          mark: 'rule',
          encoding: { ...position, x2: { field: 'x2' }, y2: { field: 'y2' }, color },
        },
        {
          data: { values: vertices },
          mark: { type: 'point', filled: true, color: 'gray', opacity: 1 },
          encoding: { ...position, shape: { field: 'vertex', type: 'nominal' } },
        },
      ],
    };
  });
  return { columns: 2, concat, resolve: { scale: { color: 'shared' } } };
}
