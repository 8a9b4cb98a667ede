/**
 * Axis titles as HTML around the canvas, so that long expressions wrap: y axis and colours above the plot, x axis below
 * it.
 */
import { element } from '../element.ts';
import { labelNode } from './label-node.ts';

export interface Titles {
  readonly up: string;
  readonly along: string;
  /** The title of the colour scale, if the chart has one. */
  readonly colour?: string;
}

export interface AxisTitles {
  readonly above: HTMLElement;
  readonly below: HTMLElement;
  show(titles: Titles): void;
}

export function createAxisTitles(): AxisTitles {
  const up = element('span');
  const colour = element('span', { class: 'colour' });
  const below = element('div', { class: 'axis-title below', 'aria-hidden': 'true' });
  const above = element('div', { class: 'axis-title above', 'aria-hidden': 'true' }, up, colour);
  return {
    above,
    below,
    show(titles) {
      up.replaceChildren(labelNode(titles.up));
      colour.textContent = titles.colour ?? '';
      below.replaceChildren(labelNode(titles.along));
      above.hidden = below.hidden = titles.up === '' && titles.along === '';
    },
  };
}
