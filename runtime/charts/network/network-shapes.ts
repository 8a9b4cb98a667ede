/** Draws the networks of a chart side by side, below their legend. The panel and all files use these shapes. */

import type { NetworkPlot } from '../../api/network-picture.ts';
import type { NetworksModel } from '../../api/report.ts';
import { type ColourScale, colourScale } from '../drawing/colour-scale.ts';
import { facetColumns } from '../drawing/facets.ts';
import type { Plot } from '../drawing/plot.ts';
import {
  type Drawing,
  type Ink,
  moved,
  type Point,
  rectangle,
  type Shape,
  type Stroke,
  segment,
} from '../drawing/shape.ts';
import { wrappedText } from '../drawing/wrapped-text.ts';
import { type FittedNetwork, fitNetwork } from './fit-network.ts';
import { switchLabels } from './switch-labels.ts';

type Texts = Pick<Plot, 'measure' | 'line'>;

/** px */
const PLOT = { minWidth: 220, maxHeight: 400, gap: 12 } as const;
const BAR = { width: 150, height: 8 } as const;
/** Cables of one shade share a path. */
const N_SHADES = 50;
const IDLE: Stroke = { ink: 'faint', width: 0.6, dash: [2, 2] };

/** Thin lines at the start of the ramp would vanish against the background. */
const shade = (share: number): Ink => ({ value: 0.15 + (0.85 * Math.round(share * N_SHADES)) / N_SHADES });

export interface MarkedCable {
  readonly plot: NetworkPlot;
  readonly vertices: readonly number[];
}

export interface NetworkOptions {
  /** px of one network. */
  readonly minWidth?: number;
  readonly maxHeight?: number;
  /** The colour scale reaches at least this value. */
  readonly fullScale?: number;
  readonly marked?: MarkedCable;
}

export function networkShapes(
  model: NetworksModel,
  width: number,
  texts: Texts,
  options: NetworkOptions = {},
): Drawing {
  const { minWidth = PLOT.minWidth, maxHeight = PLOT.maxHeight, fullScale, marked } = options;
  const { plots } = model;
  if (plots.length === 0) return { width, height: 0, shapes: [] };
  const { strokeOf, entries } = cableStyle(model, texts, fullScale);
  const vertices = [legendEntry('rank', rankMarker([10, 0], 4), texts)];
  if (plots.some(({ idleRanks }) => idleRanks)) vertices.push(legendEntry('idle rank', idleMarker([10, 0], 4), texts));
  if (plots.some(({ points, nRanks }) => points.length > nRanks))
    vertices.push(legendEntry('switch', switchMarker([10, 0], 4), texts));
  const legend = inRows([...vertices, ...entries], width);

  const nColumns = facetColumns(plots.length, width / minWidth);
  const plotWidth = Math.floor((width - (nColumns - 1) * PLOT.gap) / nColumns);
  const titles = plots.map(({ title }) => wrappedText(title, plotWidth - PLOT.gap, texts.measure));
  const nameRows = plots.some(({ switchNames }) => switchNames) ? 1 : 0;
  const top = texts.line * (nameRows + Math.max(...titles.map(({ length }) => length)));
  const drawings = plots.map((plot, i): Drawing => {
    const fitted = fitNetwork(plot, { x: 0, y: top, width: plotWidth, height: maxHeight });
    const title = titles[i].map(
      (text, row): Shape => ({
        text,
        at: [plotWidth / 2, row * texts.line],
        ink: 'text',
        align: 'middle',
        isBold: true,
      }),
    );
    const shapes = [
      ...title,
      ...(marked?.plot === plot ? cableMark(marked, fitted) : []),
      ...plotShapes(plot, fitted, strokeOf),
      ...switchLabels(plot, fitted.points, plotWidth, texts),
    ];
    return { width: plotWidth, height: top + fitted.height + nameRows * texts.line, shapes };
  });
  return inRows([legend, ...drawings], width);
}

interface CableStyle {
  strokeOf(plot: NetworkPlot, cable: number): Stroke;
  readonly entries: readonly Drawing[];
}

function cableStyle({ plots, value }: NetworksModel, texts: Texts, fullScale: number | undefined): CableStyle {
  const entryOf = (label: string, stroke: Stroke): Drawing =>
    legendEntry(label, segment([0, 0], [15, 0], stroke), texts);
  if (value) {
    const cells = plots.map(({ values = [] }) => values);
    const scale = colourScale({
      value: { ...value, limits: { min: 0 } },
      cells: fullScale ? [...cells, [fullScale]] : cells,
    });
    return {
      strokeOf: ({ values }, cable) => {
        const share = values?.[cable] && scale.share(values[cable]);
        return share ? { ink: shade(share), width: 1 + Math.round(12 * share) / 10 } : IDLE;
      },
      entries: [...(cells.flat().includes(0) ? [entryOf('idle', IDLE)] : []), colourBar(scale, texts)],
    };
  }
  const names = [...new Set(plots.flatMap(({ classes }) => classes))].filter((name) => name !== '');
  const ofClass = (name: string): Stroke => ({
    ink: name === '' ? 'axis' : { series: names.indexOf(name) },
    width: 1.4,
  });
  return {
    strokeOf: ({ classes }, cable) => ofClass(classes[cable]),
    entries: names.map((name) => entryOf(name, ofClass(name))),
  };
}

function plotShapes(
  plot: NetworkPlot,
  { points, cables, linesOf, scale }: FittedNetwork,
  strokeOf: CableStyle['strokeOf'],
): readonly Shape[] {
  const thinning = Math.min(1, Math.max(0.3, Math.round(scale / 3) / 10));
  const paths = new Map<string, { readonly stroke: Stroke; readonly lines: (readonly Point[])[] }>();
  for (const cable of cables.keys()) {
    const stroke = strokeOf(plot, cable);
    const key = JSON.stringify(stroke);
    const path = paths.get(key) ?? { stroke: { ...stroke, width: thinning * stroke.width }, lines: [] };
    path.lines.push(...linesOf(cable));
    paths.set(key, path);
  }
  const radius = Math.min(6, Math.max(0.14 * scale, Math.min(2.5, 0.35 * scale)));
  const idle = new Set(plot.idleRanks);
  return [
    ...[...paths.values()].sort((a, b) => a.stroke.width - b.stroke.width),
    ...points.map((at, vertex) =>
      (idle.has(vertex) ? idleMarker : vertex < plot.nRanks ? rankMarker : switchMarker)(at, radius),
    ),
  ];
}

/** An outline below the cable, which keeps its colour. */
function cableMark({ plot: { ends }, vertices }: MarkedCable, { cables }: FittedNetwork): readonly Shape[] {
  const lines = cables.filter(
    (_, cable) => vertices.includes(ends[2 * cable]) && vertices.includes(ends[2 * cable + 1]),
  );
  return [
    { lines, stroke: { ink: { series: 4 }, width: 10 } },
    { lines, stroke: { ink: 'background', width: 5 } },
  ];
}

const rankMarker = (at: Point, radius: number): Shape => ({ marker: 'circle', at, radius, fill: { ink: 'text' } });

const idleMarker = (at: Point, radius: number): Shape => ({
  marker: 'circle',
  at,
  radius,
  fill: { ink: 'background' },
  stroke: { ink: 'faint', width: Math.min(1, radius / 3) },
});

const switchMarker = (at: Point, radius: number): Shape => ({
  marker: 'rect',
  at,
  radius: 1.5 * radius,
  fill: { ink: 'background' },
  stroke: { ink: 'text', width: Math.min(1, radius / 3) },
});

/** `sample` lies on the x axis. */
function legendEntry(text: string, sample: Shape, { measure, line }: Texts): Drawing {
  const label: Shape = { text, at: [20, 0], ink: 'text', baseline: 'middle' };
  return { width: 20 + measure(text), height: line, shapes: moved([sample, label], 0, line / 2) };
}

function colourBar(scale: ColourScale, { measure, line }: Texts): Drawing {
  const left = measure(scale.title) + 8;
  // Each strip reaches the end of the bar, so that there are no gaps between them.
  const strips = Array.from({ length: N_SHADES }, (_, i): Shape => {
    const x = (BAR.width * i) / N_SHADES;
    const strip = { x: left + x, y: (line - BAR.height) / 2, width: BAR.width - x, height: BAR.height };
    return { lines: [rectangle(strip)], isClosed: true, fill: { ink: shade(i / (N_SHADES - 1)) } };
  });
  const ticks = scale.ticks(4).flatMap(({ share, label }): Shape[] => {
    const x = left + share * BAR.width;
    return [
      segment([x, (line + BAR.height) / 2], [x, line], { ink: 'axis', width: 1 }),
      { text: label, at: [x, line + 1], ink: 'faint', align: 'middle' },
    ];
  });
  const title: Shape = { text: scale.title, at: [0, line / 2], ink: 'text', baseline: 'middle' };
  return { width: left + BAR.width + PLOT.gap, height: 2 * line, shapes: [title, ...strips, ...ticks] };
}

/** Arranges drawings from left to right, and wraps them like words. */
function inRows(drawings: readonly Drawing[], width: number): Drawing {
  let x = 0;
  let y = 0;
  let height = 0;
  const shapes = drawings.flatMap((drawing) => {
    if (x > 0 && x + drawing.width > width) {
      x = 0;
      y = height + PLOT.gap / 2;
    }
    const placed = moved(drawing.shapes, x, y);
    x += drawing.width + PLOT.gap;
    height = Math.max(height, y + drawing.height);
    return placed;
  });
  return { width, height, shapes };
}
