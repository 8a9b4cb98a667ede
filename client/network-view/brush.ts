/** What the painters of a network and of a played step share. */
import type { ZoomTransform } from 'd3-zoom';
import type { Theme } from '../webview/theme.ts';
import type { ClosedNodes } from './closed-nodes.ts';

export const RANK_RADIUS = 0.27;
/** Half the side of a closed node. */
export const NODE_RADIUS = 0.37;

export interface Brush {
  readonly context: CanvasRenderingContext2D;
  readonly theme: Theme;
  readonly transform: ZoomTransform;
  /** px per unit of the layout. */
  readonly k: number;
}

export const isNode = (closed: ClosedNodes | undefined, vertex: number): boolean =>
  (closed?.members[vertex].length ?? 1) > 1;
