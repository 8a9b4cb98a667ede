/** Paints the shapes of a chart on a canvas, in the colours of the theme. */
import { colourRamp } from '../../../runtime/charts/drawing/colour-ramp.ts';
import { colourIndex } from '../../../runtime/charts/drawing/series-style.ts';
import {
  type Ink,
  type Label,
  type Lines,
  type MarkerShape,
  markerPath,
  PATH_RADIUS,
  type Point,
  type Shape,
  type Stroke,
} from '../../../runtime/charts/drawing/shape.ts';
import { placeOfSpan, spansOf } from '../../../runtime/charts/drawing/text-spans.ts';
import type { Theme } from '../theme.ts';

/** The colour of an ink as CSS. */
export function inkColour(ink: Ink, theme: Theme): string {
  if (typeof ink === 'object') {
    if ('series' in ink) return theme.palette[colourIndex(ink.series, theme.palette.length)];
    const ramp = colourRamp(theme.backdrop);
    return 'value' in ink ? ramp.colour(ink.value) : ramp.ink(ink.over);
  }
  return { text: theme.foreground, faint: theme.faint, axis: theme.axis, background: theme.background }[ink];
}

export function paintShapes(context: CanvasRenderingContext2D, shapes: readonly Shape[], theme: Theme): void {
  context.save();
  context.font = `${theme.fontSize - 1}px ${theme.fontFamily}`;
  for (const shape of shapes) {
    if ('text' in shape) paintLabel(context, shape, theme);
    else if ('marker' in shape) paintMarker(context, shape, theme);
    else paintLines(context, shape, theme);
  }
  context.restore();
}

function paintLabel(
  context: CanvasRenderingContext2D,
  { text, at, ink, align, baseline, isBold, turn = 0 }: Label,
  theme: Theme,
) {
  context.save();
  if (isBold) context.font = `600 ${context.font}`;
  context.translate(...at);
  context.rotate((-turn * Math.PI) / 180);
  context.fillStyle = inkColour(ink, theme);
  context.textBaseline = baseline ?? 'top';
  paintText(context, text, [0, 0], align === 'end' ? 1 : align === 'middle' ? 0.5 : 0);
  context.restore();
}

/** Paints a label with its subscripts and superscripts. `anchor` is the fraction of it that is left of the point. */
export function paintText(context: CanvasRenderingContext2D, text: string, [x, y]: Point, anchor = 0): void {
  const spans = spansOf(text).map((span) => ({ ...span, ...placeOfSpan(span) }));
  const widths = spans.map((span) => span.size * context.measureText(span.text).width);
  const em = context.measureText('\u2003').width;
  const baseline = context.measureText('H').actualBoundingBoxDescent;
  context.save();
  context.textAlign = 'start';
  context.translate(x - anchor * widths.reduce((a, b) => a + b, 0), y);
  spans.forEach((span, i) => {
    context.save();
    context.translate(0, (1 - span.size) * baseline - span.rise * em);
    context.scale(span.size, span.size);
    context.fillText(span.text, 0, 0);
    context.restore();
    context.translate(widths[i], 0);
  });
  context.restore();
}

function paintLines(context: CanvasRenderingContext2D, { lines, isClosed, fill, stroke }: Lines, theme: Theme): void {
  context.beginPath();
  for (const line of lines) {
    line.forEach(([x, y], i) => {
      if (i === 0) context.moveTo(x, y);
      else context.lineTo(x, y);
    });
    if (isClosed) context.closePath();
  }
  if (fill) {
    context.fillStyle = inkColour(fill.ink, theme);
    context.globalAlpha = fill.opacity ?? 1;
    context.fill('evenodd');
  }
  if (stroke) setStroke(context, stroke, theme).stroke();
  context.globalAlpha = 1;
}

function paintMarker(
  context: CanvasRenderingContext2D,
  { marker, at, radius, fill, stroke }: MarkerShape,
  theme: Theme,
) {
  const path = new Path2D(markerPath(marker));
  const scale = radius / PATH_RADIUS;
  context.save();
  context.translate(...at);
  context.scale(scale, scale);
  if (fill) {
    context.fillStyle = inkColour(fill.ink, theme);
    context.fill(path);
  }
  if (stroke) setStroke(context, { ...stroke, width: stroke.width / scale }, theme).stroke(path);
  context.restore();
}

function setStroke(context: CanvasRenderingContext2D, { ink, width, dash = [], opacity = 1 }: Stroke, theme: Theme) {
  context.strokeStyle = inkColour(ink, theme);
  context.globalAlpha = opacity;
  context.lineWidth = width;
  context.setLineDash([...dash]);
  return context;
}
