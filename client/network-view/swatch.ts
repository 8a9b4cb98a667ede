/** An entry of a key: the sample of a cable or a rank, and its meaning. */
import { element } from '../webview/element.ts';

export function swatch(colour: string, label: string, shape: 'cable' | 'dashed' | 'rank' = 'cable'): HTMLElement {
  const sample = element('span', { class: 'swatch', 'data-shape': shape, 'aria-hidden': 'true' });
  sample.style.background = colour;
  return element('span', { class: 'speed' }, sample, label);
}
