/** Measures and paints the shapes of a canvas on the screen. */
import type { Shape } from '../../../runtime/charts/drawing/shape.ts';
import { element } from '../element.ts';
import type { Theme } from '../theme.ts';
import { paintShapes } from './paint-shapes.ts';

/** Resizes the canvas to a size in CSS px at the resolution of the screen, and paints it. */
export function paintCanvas(
  canvas: HTMLCanvasElement,
  { width, height }: { readonly width: number; readonly height: number },
  shapes: readonly Shape[],
  theme: Theme,
): void {
  const ratio = window.devicePixelRatio || 1;
  canvas.width = Math.round(width * ratio);
  canvas.height = Math.round(height * ratio);
  const context = canvas.getContext('2d')!;
  context.scale(ratio, ratio);
  paintShapes(context, shapes, theme);
}

/** `measure` returns the width of a label in px. */
export function textSizeOf({ fontSize, fontFamily }: Theme) {
  const context = element('canvas').getContext('2d')!;
  context.font = `${fontSize - 1}px ${fontFamily}`;
  return { fontSize, measure: (text: string): number => context.measureText(text).width };
}
