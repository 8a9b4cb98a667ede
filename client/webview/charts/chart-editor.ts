/** The form that changes what a chart shows, with buttons that write the choice to the file or reset it. */
import type { ChartChoice } from '../../../runtime/api/chart.ts';
import type { ChartModel } from '../../../runtime/api/report.ts';
import type { ChartSettings } from '../../messages.ts';
import { element } from '../element.ts';
import type { ChartContext } from './chart-card.ts';
import { choiceOf, OPTION_LABELS, type OptionName, optionsOf, type Selected, STACKED } from './chart-options.ts';

export interface ChartEditor {
  readonly element: HTMLElement;
  /** `written` is the chart as specified in the file. Returns the selected options; none after a change of that chart. */
  show(written: ChartModel, report: ChartContext): ChartChoice;
  /** Changes an option, as its list does. */
  select(name: OptionName, value: string): void;
}

export interface ChoiceListener {
  /** `choice` is empty if nothing differs from the file. */
  onChange(choice: ChartChoice): void;
  onWrite(choice: ChartChoice): void;
}

/** Not for a table, arrivals, a chart of a plugin that is not drawn yet, or the parts of a single point, which has no axes. */
export const hasChoices = (model: ChartModel, { axes }: ChartContext): boolean =>
  model.y.label !== '' &&
  model.criterion !== 'arrival' &&
  !(model.kind === 'line' && model.unfinished === 'all') &&
  (model.kind === 'heatmap' ? !model.summary : !model.isStacked || axes.some(({ name }) => name !== 'seed'));

export function createChartEditor(settings: ChartSettings, { onChange, onWrite }: ChoiceListener): ChartEditor {
  let latest: { readonly written: ChartModel; readonly report: ChartContext } | undefined;
  let selected: Selected = settings.selected ?? {};
  let choice: ChartChoice = {};
  let key = '';
  const fields = (Object.keys(OPTION_LABELS) as OptionName[]).map((name) => {
    const list = element('select', { 'aria-label': OPTION_LABELS[name] });
    list.addEventListener('change', () => select(name, list.value));
    return { name, list, label: element('label', {}, element('span', {}, OPTION_LABELS[name]), list), offered: '' };
  });
  const write = element('button', { type: 'button', class: 'action' }, 'Write into the file');
  const reset = element('button', { type: 'button', class: 'action' }, 'As written');
  write.addEventListener('click', () => onWrite(choice));
  reset.addEventListener('click', () => change({}));

  function select(name: OptionName, value: string): void {
    if (!latest) return;
    const { kind, x, y } = optionsOf(latest.written, latest.report, selected);
    const before: Selected = { kind: kind?.written, x: x?.written, y: y?.written, ...selected };
    if (name === 'kind' && value === STACKED) change({});
    // Only the parts of a sum can be stacked. Trials of a search can share a position, which bars cannot show.
    else if (before.kind === STACKED)
      change({ ...selected, kind: latest.report.searches ? 'scatter' : 'bar', [name]: value });
    // A grid needs two different axes, so choosing the other one swaps them.
    else if (!kind && (name === 'x' || name === 'y') && value === before[name === 'x' ? 'y' : 'x'])
      change({ ...selected, x: before.y, y: before.x });
    else change({ ...selected, [name]: value });
  }

  function change(next: Selected): void {
    selected = next;
    fill();
    onChange(choice);
  }

  function fill(): void {
    settings.selected = selected;
    if (!latest) return;
    const options = optionsOf(latest.written, latest.report, selected);
    for (const field of fields) {
      const { offers = [], written = '' } = options[field.name] ?? {};
      field.label.hidden = offers.length === 0;
      // An open list would close if its entries were replaced during a run.
      if (field.offered !== JSON.stringify(offers))
        field.list.replaceChildren(...offers.map(([value, text]) => element('option', { value }, text)));
      field.offered = JSON.stringify(offers);
      const value = offers.find(([offered]) => offered === selected[field.name])?.[0] ?? written;
      if (field.list.value !== value) field.list.value = value;
    }
    choice = choiceOf(latest.written, latest.report, selected);
    write.disabled = reset.disabled = Object.keys(choice).length === 0;
  }

  return {
    element: element(
      'div',
      { class: 'chart-editor', role: 'group', 'aria-label': 'What the chart shows' },
      ...fields.map(({ label }) => label),
      write,
      reset,
    ),
    select,
    show(written, report) {
      latest = { written, report };
      // A default chart can have another form while points are missing.
      if (report.progress?.done === report.progress?.total) {
        const next = JSON.stringify(keyOf(written));
        selected = key === '' || next === key ? stillChosen(selected, optionsOf(written, report, selected)) : {};
        key = next;
      }
      fill();
      return choice;
    },
  };
}

/** Without options that the results no longer offer, or that the file now has itself. */
const stillChosen = (selected: Selected, options: ReturnType<typeof optionsOf>): Selected =>
  Object.fromEntries(
    Object.entries(selected).filter(([name, value]) => {
      const option = options[name as OptionName];
      return option?.written !== value && option?.offers.some(([offered]) => offered === value);
    }),
  );

/** Changes if the chart in the file shows something else. Scales can follow the values, so they do not count. */
function keyOf(model: ChartModel): unknown {
  const form = model.kind === 'heatmap' ? model.value.label : [model.isStacked, model.contours?.value.label];
  return [model.kind, model.x.label, model.y.label, form];
}
