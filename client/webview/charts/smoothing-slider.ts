/** The slider that smooths curves. */
import type { ChartSettings } from '../../messages.ts';
import { element } from '../element.ts';

/** Writes to `settings` before it calls `onChange`. */
export function createSmoothingSlider(settings: ChartSettings, onChange: () => void): HTMLElement {
  const value = settings.smoothing ?? 0;
  const slider = element('input', { type: 'range', min: 0, max: 0.99, step: 0.01, value });
  const text = element('span', { 'aria-hidden': 'true' }, value.toFixed(2));
  slider.addEventListener('input', () => {
    settings.smoothing = slider.valueAsNumber;
    text.textContent = settings.smoothing.toFixed(2);
    onChange();
  });
  const title = 'The weight of an exponential moving average; the raw curve stays in a pale colour';
  return element('label', { class: 'smoothing', title }, 'Smoothing', slider, text);
}
