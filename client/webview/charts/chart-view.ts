/**
 * A chart of any form with all its controls: legend, zoom, choice of axes and table. They all change one model, from
 * which the plot, the table and saved files are made.
 */

import type { ChartChoice } from '../../../runtime/api/chart.ts';
import type { ChartModel, SeriesChartModel } from '../../../runtime/api/report.ts';
import { chartHeading } from '../../../runtime/charts/drawing/chart-heading.ts';
import { chartNote } from '../../../runtime/charts/drawing/chart-note.ts';
import { liesFlat } from '../../../runtime/charts/drawing/flat-chart.ts';
import { isCurveChart } from '../../../runtime/charts/drawing/is-curve.ts';
import { isNoisy } from '../../../runtime/charts/drawing/is-noisy.ts';
import { isOutOfView } from '../../../runtime/charts/drawing/out-of-view.ts';
import { withHidden, type Zoom, zoomed } from '../../../runtime/charts/drawing/shown-chart.ts';
import { smoothed } from '../../../runtime/charts/drawing/smooth.ts';
import { stacksOf } from '../../../runtime/charts/drawing/stacked-bars.ts';
import { unicodeText } from '../../../runtime/charts/drawing/text-spans.ts';
import type { AnswerTable } from '../../../runtime/charts/tables/answer-table.ts';
import { isSummary } from '../../../runtime/charts/tables/summary-table.ts';
import { tableKeys, withMuted } from '../../../runtime/report/overview/table-keys.ts';
import type { ChartSettings } from '../../messages.ts';
import type { AnswerTableView } from '../answer/answer-table.ts';
import { element } from '../element.ts';
import { createPointsTable } from '../table/points-table.ts';
import { type Mark, type Row, rowOfMark } from '../table/row-of-point.ts';
import { readTheme } from '../theme.ts';
import { createPlot, titlesOf } from './any-plot.ts';
import { createAxisTitles } from './axis-titles.ts';
import { type ChartCard, type ChartContext, createChartCard, slidersIcon, unzoomIcon } from './chart-card.ts';
import { createChartEditor, hasChoices } from './chart-editor.ts';
import { chartImage } from './chart-image.ts';
import { isolate } from './isolate.ts';
import { createLegend, type LegendOptions } from './legend.ts';
import { createLevelKey } from './level-key.ts';
import { createSmoothingSlider } from './smoothing-slider.ts';

export interface ChartView extends Pick<ChartCard, 'element' | 'addTool'> {
  /** `report` contains the data for other choices of axes. */
  show(model: ChartModel, report: ChartContext): void;
  /** Makes it the chart of the first screen, or an ordinary one. It takes effect with the next `show`. */
  setLead(lead: Lead | undefined): void;
  /** Redraws with the colours of the current theme. */
  restyle(): void;
  /** The chart as it is on the screen; `undefined` before the first `show`. */
  shown(): ChartModel | undefined;
  /** A PNG of it with its title, in Base64. `undefined` if it has grey curves, which a legend could not name. */
  image(): string | undefined;
  dispose(): void;
}

/** What surrounds the chart of the first screen. */
export interface Lead {
  /** The table above it, whose headings can be its legend. */
  readonly table: AnswerTable | undefined;
  readonly showKeys: AnswerTableView['showKeys'];
  /** It follows the plot directly. */
  readonly below: HTMLElement;
}

/** What a chart of the report can do. The charts of an opened point have none of it. */
export interface ChartActions {
  /** Names of hidden series. */
  readonly hidden: Set<string>;
  /** Called after `hidden` or the settings have changed. */
  onToggle(): void;
  onSave(): void;
  /** Called to write the options to the file. */
  onWrite(choice: ChartChoice): void;
  /** Computes the chart with other options; `null` if that fails. */
  onRedraw(choice: ChartChoice): Promise<ChartModel | null>;
  /** Called with the run of a mark that was clicked. */
  onOpenPoint(row: Row): void;
}

/** ms between the clicks of a double click. */
const DOUBLE_CLICK = 300;
/** The sentences of a caption that the evidence under a table makes needless. */
const OF_SEEDS = /(?:^| )(?:\w+ are means of \d|(?:Bands|Error bars) are 95|Seeds that)[^.]*\./g;
const UNZOOM_HINT = 'Double-click the chart to reset its zoom.';
const NOT_DRAWN = 'The chart could not be drawn with these options.';

/** The controls of the chart write to `settings`. */
export function createChartView(actions?: ChartActions, settings: ChartSettings = {}): ChartView {
  const hidden = actions?.hidden ?? new Set<string>();
  /** The chart in the file, the one with the chosen options, and that one with zoom and hidden series. */
  let written: { readonly model: ChartModel; readonly report: ChartContext } | undefined;
  let chosen: ChartModel | undefined;
  let shown: ChartModel | undefined;
  let zoom: Zoom | undefined;
  let [nAsked, nDrawn] = [0, 0];
  let opening: number | undefined;
  let lead: Lead | undefined;
  let hasMuted = false;

  const plot = createPlot({ onZoom: setZoom, ...(actions && { onPick }) });
  const controls: LegendOptions = {
    onToggle(names) {
      const areHidden = names.every((name) => hidden.has(name));
      changeHidden(() => {
        for (const name of names) {
          if (areHidden) hidden.delete(name);
          else hidden.add(name);
        }
      });
    },
    onIsolate: (names) =>
      changeHidden(() => isolate(seriesIn(chosen)?.series.map((one) => one.name) ?? [], hidden, ...names)),
    onPoint: (names) => plot.highlight(names.length === 1 && !hidden.has(names[0]) ? names[0] : undefined),
  };
  const legend = createLegend(controls);
  const levels = createLevelKey();
  const titles = createAxisTitles();
  const table = createPointsTable();
  const note = element('p', { class: 'chart-note', role: 'status', hidden: true });
  const caption = element('p', { class: 'chart-caption', hidden: true });
  const foldedCaption = table.element.appendChild(element('p', { class: 'chart-caption' }));
  const editor = createChartEditor(settings, {
    onChange(choice) {
      actions?.onToggle();
      void choose(choice);
    },
    onWrite: (choice) => actions?.onWrite(choice),
  });
  const smoothing = createSmoothingSlider(settings, () => {
    actions?.onToggle();
    draw();
  });
  editor.element.hidden = true;
  const offer = element(
    'button',
    { type: 'button', class: 'action scale-offer' },
    'Most points are near 0: use a logarithmic y axis',
  );
  offer.addEventListener('click', () => {
    // The form has the button that writes the choice into the file.
    if (editor.element.hidden) edit.click();
    edit.focus();
    editor.select('yScale', 'log');
  });
  const abovePlot = element('div', { class: 'above-plot' }, titles.above);
  const underPlot = element('div', { class: 'under-plot' }, titles.below, smoothing);
  const body = element(
    'div',
    {},
    editor.element,
    note,
    abovePlot,
    plot.element,
    underPlot,
    caption,
    offer,
    table.element,
  );
  const card = createChartCard(actions?.onSave, body, legend.element, levels.element);
  const edit = card.addTool('Choose axes, series and scales', slidersIcon(), () => {
    editor.element.hidden = !editor.element.hidden;
    edit.setAttribute('aria-expanded', String(!editor.element.hidden));
    // Reads the results, so that the first choice is drawn at once.
    if (!editor.element.hidden) void actions?.onRedraw({});
  });
  const unzoom = card.addTool('Show the whole chart', unzoomIcon(), () => setZoom(undefined));
  plot.element.addEventListener('dblclick', () => {
    if (!zoom) return;
    clearTimeout(opening);
    setZoom(undefined);
  });

  function onPick(mark: Mark): void {
    clearTimeout(opening);
    const row = written && rowOfMark(written.report, mark);
    // In a zoomed chart, it may be the first half of a double click.
    if (row) opening = setTimeout(() => actions?.onOpenPoint(row), zoom ? DOUBLE_CLICK : 0);
  }

  function setZoom(next: Zoom | undefined): void {
    settings.zoom = next && chosen && { axes: axesOf(chosen), range: { ...zoom, ...next } };
    actions?.onToggle();
    draw();
  }

  function changeHidden(change: () => void): void {
    change();
    actions?.onToggle();
    // The pointer is still on the entry of the legend.
    plot.highlight(undefined);
    draw();
  }

  /** Draws at once if `choice` is empty, and else with the answer; until then the last drawing stays. */
  async function choose(choice: ChartChoice): Promise<void> {
    const nth = ++nAsked;
    const isAsked = Object.keys(choice).length > 0;
    card.element.setAttribute('aria-busy', String(isAsked));
    const model = isAsked ? await actions?.onRedraw(choice) : written?.model;
    // During a run, a chart is requested again before the last answer.
    if (nth < nDrawn) return;
    nDrawn = nth;
    card.element.setAttribute('aria-busy', String(nth < nAsked));
    chosen = model ?? chosen;
    draw(model ? undefined : NOT_DRAWN);
  }

  function draw(problem?: string): void {
    if (!chosen || !written) return;
    zoom = settings.zoom?.axes === axesOf(chosen) ? settings.zoom.range : undefined;
    smoothing.hidden = !actions || !isCurveChart(chosen) || (settings.smoothing === undefined && !isNoisy(chosen));
    const part = zoomed(smoothed(chosen, settings.smoothing ?? 0, hidden), zoom);
    shown = part.kind === 'heatmap' ? part : withHidden(part, hidden);
    const [series, theme] = [seriesIn(part), readTheme()];
    // The sentence is about the whole chart, so that the legend does not move under the pointer.
    card.show(chosen, written.report, lead !== undefined);
    unzoom.hidden = !zoom;
    const keys = series && lead?.table && tableKeys(lead.table, series);
    lead?.showKeys(keys, hidden, controls);
    const named = keys && new Set(series.series.flatMap(({ name, role }) => (role ? [] : name)));
    if (series) legend.show(series, theme, hidden, named);
    legend.element.hidden = !series || !legend.element.firstChild || (repeatsAxis(series) && hidden.size === 0);
    levels.show(series ?? {}, theme);
    titles.show(titlesOf(shown));
    const hint = zoom && isOutOfView(shown) ? ` ${UNZOOM_HINT}` : '';
    note.textContent = problem ?? chartNote({ ...shown, caption: undefined }) + hint;
    note.hidden = note.textContent === '';
    // On the first screen, a note above the plot would move it during a run.
    const next = lead || series?.placement === 'first' ? caption : abovePlot;
    if (note.nextElementSibling !== next) next.before(note);
    // A table has its caption in its own note.
    const text = isSummary(shown) ? '' : unicodeText(shown.caption ?? '');
    caption.textContent = lead?.table ? text.replace(OF_SEEDS, '') : text;
    foldedCaption.textContent = lead?.table ? (text.match(OF_SEEDS)?.join('') ?? '') : '';
    caption.hidden = caption.textContent === '';
    body.classList.toggle('is-empty', series?.note !== undefined);
    body.classList.toggle('is-plane', series?.isPlane === true);
    card.element.classList.toggle('is-brief', isBrief(chosen));
    card.element.classList.toggle('of-unfinished', series?.unfinished === 'all');
    offer.hidden = edit.hidden || !liesFlat(chosen);
    table.element.hidden = shown.kind === 'heatmap' && shown.summary !== undefined;
    table.show(shown);
    hasMuted = Boolean(keys?.muted.length);
    plot.show(keys && shown.kind !== 'heatmap' ? withMuted(shown, keys.muted) : shown);
  }

  return {
    element: card.element,
    addTool: card.addTool,
    show(model, report) {
      written = { model, report };
      edit.hidden = !actions || !hasChoices(model, report);
      if (edit.hidden) editor.element.hidden = true;
      void choose(edit.hidden ? {} : editor.show(model, report));
    },
    setLead(next) {
      const isChanged = Boolean(lead) !== Boolean(next);
      lead = next;
      if (!isChanged) return;
      card.element.classList.toggle('is-leading', next !== undefined);
      if (next) {
        abovePlot.append(legend.element);
        underPlot.after(next.below);
      } else {
        levels.element.before(legend.element);
      }
    },
    restyle: () => draw(),
    shown: () => shown,
    image() {
      const picture = plot.picture();
      if (!shown || !picture || hasMuted) return undefined;
      const frame = {
        title: chartHeading(shown),
        theme: readTheme(),
        legend: seriesIn(shown),
        titles: titlesOf(shown),
      };
      return chartImage({ ...picture, ...frame, note: chartNote(shown) });
    },
    dispose() {
      plot.dispose();
      card.element.remove();
    },
  };
}

const seriesIn = (model: ChartModel | undefined): SeriesChartModel | undefined =>
  model?.kind === 'heatmap' ? undefined : model;

const repeatsAxis = ({ series, y }: SeriesChartModel): boolean => series.every(({ name }) => name === y.label);

/** A zoom belongs to these axes. */
const axesOf = (model: ChartModel): string =>
  JSON.stringify([
    model.kind,
    seriesIn(model)?.isStacked,
    ...[model.x, model.y].map(({ label, scale }) => [label, scale]),
  ]);

const isBrief = (model: ChartModel): boolean =>
  model.kind !== 'heatmap' &&
  model.isStacked === true &&
  (model.timeline !== undefined || stacksOf(model).length === 1);
