/** The part of a chart that differs between series, stacked bars and heatmaps: the drawing itself. */
import type { Zoom } from '../../../runtime/charts/drawing/shown-chart.ts';
import type { Mark } from '../table/row-of-point.ts';
import type { ChartImage } from './chart-image.ts';

export interface PlotView<Model> {
  readonly element: HTMLElement;
  /** Draws the model with the colours of the current theme. Zoom and hidden series are part of it. */
  show(model: Model): void;
  /** Draws the other series faint. */
  highlight?(name: string | undefined): void;
  /** The drawing for a PNG; `undefined` before it has a size. */
  picture(): Pick<ChartImage, 'width' | 'height' | 'paint'> | undefined;
  dispose(): void;
}

export interface PlotListener {
  onZoom(zoom: Zoom): void;
  /** Called with a mark that was clicked. Missing if marks open nothing. */
  readonly onPick?: (mark: Mark) => void;
  /** Whether the plot is a part of a grid, which draws the colour bar. */
  readonly isFacet?: boolean;
}

export const CLICK_HINT = 'Click to open this run';
