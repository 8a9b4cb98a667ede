/**
 * The legend of a chart: buttons that show and hide series. It is an HTML element, so that keyboard and screen readers
 * can use it.
 */
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { FORMS } from '../../../runtime/charts/drawing/chart-forms.ts';
import { seriesLegend } from '../../../runtime/charts/drawing/legend.ts';
import { element } from '../element.ts';
import type { Theme } from '../theme.ts';
import { labelNode } from './label-node.ts';
import { createSwatch } from './swatch.ts';

export interface Legend {
  readonly element: HTMLElement;
  show(model: SeriesChartModel, theme: Theme, hidden: ReadonlySet<string>): void;
}

export interface LegendOptions {
  /** Shows or hides a series. */
  onToggle(name: string): void;
  /** Shows a series alone, or all if it is alone already. */
  onIsolate(name: string): void;
  /** Called with the series under the pointer or focus, and with `undefined` afterwards. */
  onPoint(name: string | undefined): void;
}

export function createLegend(options: LegendOptions): Legend {
  const root = element('div', { class: 'legend', role: 'group' });
  return {
    element: root,
    show(model, theme, hidden) {
      root.setAttribute('aria-label', `Series, drawn as ${FORMS[model.kind].name}`);
      const named = seriesLegend(model);
      // Buttons are reused, so that the focus stays during a run.
      while (root.children.length > named.length) root.lastElementChild!.remove();
      named.forEach((entry, place) => {
        const { name } = entry;
        const button = (root.children[place] as HTMLButtonElement | undefined) ?? addButton(root, options);
        button.dataset.name = name;
        button.setAttribute('aria-pressed', String(!hidden.has(name)));
        const alone = named.length > 1 ? ' (double-click or Ctrl+Enter: show it alone, or all)' : '';
        button.title = `${hidden.has(name) ? 'Show' : 'Hide'} ${name}${alone}`;
        button.replaceChildren(createSwatch(entry, theme), labelNode(entry.label));
      });
    },
  };
}

function addButton(root: HTMLElement, { onToggle, onIsolate, onPoint }: LegendOptions): HTMLButtonElement {
  const button = element('button', { type: 'button', class: 'legend-item' });
  button.addEventListener('click', () => onToggle(button.dataset.name!));
  // Its two clicks have hidden and shown the series before.
  button.addEventListener('dblclick', () => onIsolate(button.dataset.name!));
  button.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    onIsolate(button.dataset.name!);
  });
  for (const event of ['pointerenter', 'focus']) button.addEventListener(event, () => onPoint(button.dataset.name));
  for (const event of ['pointerleave', 'blur']) button.addEventListener(event, () => onPoint(undefined));
  root.append(button);
  return button;
}
