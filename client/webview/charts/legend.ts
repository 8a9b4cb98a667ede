/**
 * The legend of a chart: buttons that show and hide series. It is an HTML element, so that keyboard and screen readers
 * can use it.
 */
import type { SeriesChartModel } from '../../../runtime/api/report.ts';
import { FORMS } from '../../../runtime/charts/drawing/chart-forms.ts';
import { type LegendEntry, seriesLegend } from '../../../runtime/charts/drawing/legend.ts';
import { element } from '../element.ts';
import type { Theme } from '../theme.ts';
import { labelNode } from './label-node.ts';
import { createSwatch } from './swatch.ts';

export interface Legend {
  readonly element: HTMLElement;
  /** `named` are the series that have their legend elsewhere. */
  show(model: SeriesChartModel, theme: Theme, hidden: ReadonlySet<string>, named?: ReadonlySet<string>): void;
}

export interface LegendOptions {
  /** Hides series, or shows them if all are hidden. */
  onToggle(names: readonly string[]): void;
  /** Shows series alone, or all if they are alone already. */
  onIsolate(names: readonly string[]): void;
  /** Called with the series under the pointer or focus, and with none afterwards. */
  onPoint(names: readonly string[]): void;
}

export function createLegend(options: LegendOptions): Legend {
  const root = element('div', { class: 'legend', role: 'group' });
  function addButton(): HTMLButtonElement {
    const button: HTMLButtonElement = createLegendButton(
      () => [button.dataset.name!],
      () => options,
    );
    return root.appendChild(button);
  }
  return {
    element: root,
    show(model, theme, hidden, named) {
      root.setAttribute('aria-label', `Series, drawn as ${FORMS[model.kind].name}`);
      const all = seriesLegend(model);
      const entries = all.filter(({ name }) => !named?.has(name));
      // Buttons are reused, so that the focus stays during a run.
      while (root.children.length > entries.length) root.lastElementChild!.remove();
      for (const [place, entry] of entries.entries()) {
        const button = (root.children[place] as HTMLButtonElement | undefined) ?? addButton();
        showLegendButton(button, entry, { theme, isShown: !hidden.has(entry.name), hasOthers: all.length > 1 });
        button.append(labelNode(entry.label));
      }
    },
  };
}

export function createLegendButton(
  names: () => readonly string[],
  options: () => LegendOptions | undefined,
): HTMLButtonElement {
  const button = element('button', { type: 'button', class: 'legend-item' });
  button.addEventListener('click', () => options()?.onToggle(names()));
  // Its two clicks have hidden and shown the series before.
  button.addEventListener('dblclick', () => options()?.onIsolate(names()));
  button.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    options()?.onIsolate(names());
  });
  for (const event of ['pointerenter', 'focus']) button.addEventListener(event, () => options()?.onPoint(names()));
  for (const event of ['pointerleave', 'blur']) button.addEventListener(event, () => options()?.onPoint([]));
  return button;
}

/** Replaces the content of the button by the sample. */
export function showLegendButton(
  button: HTMLButtonElement,
  entry: Omit<LegendEntry, 'label'>,
  { theme, isShown, hasOthers }: { readonly theme: Theme; readonly isShown: boolean; readonly hasOthers: boolean },
): void {
  button.dataset.name = entry.name;
  button.setAttribute('aria-pressed', String(isShown));
  const alone = hasOthers ? ' (double-click or Ctrl+Enter: show it alone, or all)' : '';
  button.title = `${isShown ? 'Hide' : 'Show'} ${entry.name}${alone}`;
  button.replaceChildren(createSwatch(entry, theme));
}
