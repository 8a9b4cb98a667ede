/** Widths of texts in Helvetica, which Arial shares, so that files can be laid out without a browser. */

import { placeOfSpan, spansOf } from '../drawing/text-spans.ts';
import { FONT } from './figure-size.ts';

/** Thousandths of the size of the font, by the characters that have this width. */
const WIDTHS: readonly (readonly [number, string])[] = [
  [191, "'"],
  [222, 'ijl'],
  [260, '|'],
  [278, ' !,./:;I[\\]ft'],
  [333, '()-`r{}'],
  [355, '"'],
  [389, '*'],
  [469, '^'],
  [500, 'Jcksvxyz'],
  [584, '+<=>~×'],
  [611, 'FTZ'],
  [667, '&ABEKPSVXY'],
  [722, 'CDHNRUw'],
  [778, 'GOQ'],
  [833, 'Mm'],
  [889, '%'],
  [944, 'W'],
  [1015, '@'],
];
/** Digits and all other letters. */
const USUAL = 556;
/** Characters of East Asian scripts are square. */
const FIRST_SQUARE = '\u2e80';

const widths = new Map(WIDTHS.flatMap(([width, characters]) => [...characters].map((one) => [one, width] as const)));

/** px. */
export function textWidth(text: string): number {
  let sum = 0;
  for (const span of spansOf(text)) {
    const { size } = placeOfSpan(span);
    for (const character of span.text)
      sum += size * (widths.get(character) ?? (character >= FIRST_SQUARE ? 1000 : USUAL));
  }
  return (sum * FONT) / 1000;
}

/** px that a layout leaves for a text, which may be bold or in a wider font. */
export const measure = (text: string): number => 1.08 * textWidth(text);
