/** The canvas of a network: handles zoom and pan, and finds the element at the pointer. */

import { select } from 'd3-selection';
import { type ZoomTransform, zoom, zoomIdentity } from 'd3-zoom';
import type { NetworkPicture } from '../../runtime/api/network-picture.ts';
import type { Point } from '../../runtime/charts/network/layout/points.ts';
import { boundsOf } from '../../runtime/charts/network/layout/points.ts';
import type { Theme } from '../webview/theme.ts';
import type { ClosedNodes } from './closed-nodes.ts';
import type { Frame } from './frame.ts';
import { labelEnds, paintScene } from './paint-scene.ts';
import { type Hit, hitOf, type Scene, sceneOf } from './scene.ts';

/** px around the drawing when it is fitted. */
const MARGIN = 36;
/** px around the drawing with its names; enough for half a switch. */
const LABEL_MARGIN = 24;

export interface Drawing {
  /**
   * Shows a network. `refit` fits it to the canvas; otherwise zoom and position stay. `closed`: the nodes that
   * `picture` draws as one vertex.
   */
  show(picture: NetworkPicture, points: readonly Point[], refit: boolean, closed?: ClosedNodes): void;
  clear(): void;
  restyle(theme: Theme): void;
  fit(): void;
  zoomBy(factor: number): void;
  panBy(x: number, y: number): void;
  /** The element at a position in px. */
  at(x: number, y: number): Hit | undefined;
  highlight(hit: Hit | undefined): void;
  /** Shows a step of a schedule on the network; `undefined` ends it. */
  play(frame: Frame | undefined): void;
}

export function createDrawing(canvas: HTMLCanvasElement, initial: Theme): Drawing {
  const context = canvas.getContext('2d')!;
  let theme = initial;
  let scene: Scene | undefined;
  let transform: ZoomTransform = zoomIdentity;
  let hit: Hit | undefined;
  let frame: Frame | undefined;
  let isWaiting = false;
  /** The network is fitted to the canvas until the user moves or zooms it. */
  let isFitted = true;

  const behaviour = zoom<HTMLCanvasElement, unknown>().on(
    'zoom',
    (event: { transform: ZoomTransform; sourceEvent: unknown }) => {
      transform = event.transform;
      if (event.sourceEvent) isFitted = false;
      draw();
    },
  );
  const selection = select(canvas).call(behaviour).on('dblclick.zoom', null);
  new ResizeObserver(() => {
    canvas.width = canvas.clientWidth * devicePixelRatio;
    canvas.height = canvas.clientHeight * devicePixelRatio;
    if (isFitted) fit();
    draw();
  }).observe(canvas);

  function scaleFor(points: readonly Point[], margin: number): number {
    const [left, top, right, bottom] = boundsOf(points);
    return Math.min(
      70,
      (canvas.clientWidth - 2 * margin) / Math.max(right - left, 1),
      (canvas.clientHeight - 2 * margin) / Math.max(bottom - top, 1),
    );
  }

  function fit(): void {
    if (!scene || canvas.clientWidth === 0) return;
    const withoutLabels = scaleFor(scene.points, MARGIN);
    const extent = [...scene.points, ...labelEnds(context, scene, theme, withoutLabels)];
    const scale = Math.min(withoutLabels, scaleFor(extent, LABEL_MARGIN));
    const [left, top, right, bottom] = boundsOf(extent);
    const [width, height] = [canvas.clientWidth, canvas.clientHeight];
    behaviour.scaleExtent([scale / 4, Math.max(120, scale * 4)]);
    const middle = zoomIdentity
      .translate(width / 2 - ((left + right) / 2) * scale, height / 2 - ((top + bottom) / 2) * scale)
      .scale(scale);
    selection.call(behaviour.transform, middle);
    isFitted = true;
  }

  function draw(): void {
    if (isWaiting) return;
    isWaiting = true;
    requestAnimationFrame(() => {
      isWaiting = false;
      context.setTransform(1, 0, 0, 1, 0, 0);
      context.clearRect(0, 0, canvas.width, canvas.height);
      if (scene) paintScene(context, scene, { theme, transform, hit, frame });
    });
  }

  return {
    show(picture, points, refit, closed) {
      scene = sceneOf(picture, points, closed);
      hit = undefined;
      if (refit) fit();
      draw();
    },
    clear() {
      scene = undefined;
      draw();
    },
    restyle(next) {
      theme = next;
      draw();
    },
    fit,
    zoomBy(factor) {
      isFitted = false;
      selection.call(behaviour.scaleBy, factor);
    },
    panBy(x, y) {
      isFitted = false;
      selection.call(behaviour.translateBy, x / transform.k, y / transform.k);
    },
    at(x, y) {
      if (!scene) return undefined;
      return hitOf(scene, transform.invert([x, y]), transform.k);
    },
    highlight(next) {
      if (JSON.stringify(next) === JSON.stringify(hit)) return;
      hit = next;
      draw();
    },
    play(next) {
      frame = next;
      draw();
    },
  };
}
