/** The colours and the font of saved figures, which have no theme. */
import { colourRamp } from '../drawing/colour-ramp.ts';
import { colourIndex } from '../drawing/series-style.ts';
import type { Ink } from '../drawing/shape.ts';

export const FONT_FAMILY = 'Helvetica, Arial, sans-serif';
export const TEXT_COLOUR = '#333333';

/** Of medium lightness, in the order of the palette of the panel. */
export const COLOURS = [
  '#2f7fd8',
  '#d9791c',
  '#3c9a50',
  '#9a62c9',
  '#d6423f',
  '#17929b',
  '#7d8590',
  '#cf4f93',
  '#a1713f',
  '#a89a12',
  '#d926e8',
  '#7cc400',
];

/** Opacities of the inks that have the colour of text. */
export const TEXT_INKS = { text: 1, faint: 0.8, axis: 0.6 } as const;

/** The colour of an ink on white. */
export function fileColour(ink: Ink): { readonly colour: string; readonly opacity: number } {
  if (ink === 'background') return { colour: '#ffffff', opacity: 1 };
  if (typeof ink === 'string') return { colour: TEXT_COLOUR, opacity: TEXT_INKS[ink] };
  if ('series' in ink) return { colour: COLOURS[colourIndex(ink.series, COLOURS.length)], opacity: 1 };
  const ramp = colourRamp('light');
  return { colour: 'value' in ink ? ramp.colour(ink.value) : ramp.ink(ink.over), opacity: 1 };
}
