/** Writes the shapes of a chart as SVG. The colours are legible on light and dark backgrounds. */

import { escapeMarkup, px, tag } from '../../base/text/markup.ts';
import { colourRamp } from '../drawing/colour-ramp.ts';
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
} from '../drawing/shape.ts';
import { placeOfSpan, spansOf } from '../drawing/text-spans.ts';
import { FONT } from './figure-size.ts';
import { fileColour, TEXT_INKS } from './file-colours.ts';

/** `file`: a separate drawing with a white background. `page`: a part of a page that is light or dark. */
export type Ground = 'file' | 'page';

export const svgShapes = (shapes: readonly Shape[], ground: Ground): string =>
  shapes
    .map((shape) => {
      if ('text' in shape) return labelOf(shape, ground);
      return 'marker' in shape ? markerOf(shape, ground) : linesOf(shape, ground);
    })
    .join('');

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Colour attributes. In a page, colours that depend on the background are styles, which old browsers ignore. */
function paint(property: 'fill' | 'stroke', ink: Ink, opacity: number | undefined, ground: Ground): Attributes {
  const painted = (colour: string, own = 1) => {
    const all = own * (opacity ?? 1);
    return { [property]: colour, ...(all < 1 && { [`${property}-opacity`]: Math.round(all * 1000) / 1000 }) };
  };
  if (ink === 'background') return painted(ground === 'file' ? '#fff' : 'Canvas');
  if (typeof ink === 'string') return painted('currentColor', TEXT_INKS[ink]);
  if ('series' in ink) return painted(fileColour(ink).colour);
  const on = (backdrop: 'light' | 'dark') => {
    const ramp = colourRamp(backdrop);
    return 'value' in ink ? ramp.colour(ink.value) : ramp.ink(ink.over);
  };
  if (ground === 'file') return painted(on('light'));
  return { ...painted(on('light')), style: `${property}:light-dark(${on('light')},${on('dark')})` };
}

function strokeOf({ ink, width, dash = [], opacity }: Stroke, ground: Ground): Attributes {
  return {
    ...paint('stroke', ink, opacity, ground),
    'stroke-width': width,
    ...(dash.length > 0 && { 'stroke-dasharray': dash.join(' ') }),
  };
}

/** Styles of fill and stroke together. */
function both(fill: Attributes, stroke: Attributes): Attributes {
  const style = [fill.style, stroke.style].filter((one) => one !== undefined).join(';');
  return { ...fill, ...stroke, ...(style && { style }) };
}

const titled = (title: string | undefined): string => (title ? tag('title', {}, escapeMarkup(title)) : '');

function linesOf({ lines, isClosed, fill, stroke, title }: Lines, ground: Ground): string {
  const path = (line: readonly Point[]) =>
    `M${line.map(([x, y]) => `${px(x)} ${px(y)}`).join('L')}${isClosed ? 'Z' : ''}`;
  const d = lines.flatMap((line) => (line.length > 0 ? [path(line)] : [])).join('');
  if (d === '') return '';
  const filled = fill ? paint('fill', fill.ink, fill.opacity, ground) : { fill: 'none' };
  const round = stroke && !isClosed ? { 'stroke-linejoin': 'round' } : {};
  const even = fill && lines.length > 1 ? { 'fill-rule': 'evenodd' } : {};
  return tag('path', { d, ...both(filled, stroke ? strokeOf(stroke, ground) : {}), ...round, ...even }, titled(title));
}

function markerOf({ marker, at: [x, y], radius, fill, stroke, title }: MarkerShape, ground: Ground): string {
  const scale = radius / PATH_RADIUS;
  const filled = fill ? paint('fill', fill.ink, fill.opacity, ground) : { fill: 'none' };
  const stroked = stroke ? strokeOf({ ...stroke, width: stroke.width / scale }, ground) : {};
  const transform = `translate(${px(x)} ${px(y)})${scale === 1 ? '' : ` scale(${px(scale)})`}`;
  return tag('path', { d: markerPath(marker), transform, ...both(filled, stroked) }, titled(title));
}

/** Moves the base line, because few programs know `dominant-baseline`. */
export const DOWN = { top: 0.8, middle: 0.33, bottom: -0.2 } as const;

function labelOf({ text, at: [x, y], ink, align, baseline = 'top', isBold, turn }: Label, ground: Ground): string {
  const anchor = align && { 'text-anchor': align };
  const style = {
    ...(isBold && { 'font-weight': 600 }),
    ...(turn && { transform: `rotate(${-turn} ${px(x)} ${px(y)})` }),
  };
  const place = { x, y: y + DOWN[baseline] * FONT, ...anchor, ...style };
  return tag('text', { ...place, ...paint('fill', ink, undefined, ground) }, spansMarkup(text));
}

/** Uses `dy`, because few programs know `baseline-shift`. */
function spansMarkup(text: string): string {
  let height = 0;
  const parts = spansOf(text).map((span) => {
    const { size, rise } = placeOfSpan(span);
    const dy = (height - rise) * FONT;
    height = rise;
    return dy === 0 ? escapeMarkup(span.text) : tag('tspan', { dy, 'font-size': size * FONT }, escapeMarkup(span.text));
  });
  return parts.join('');
}
