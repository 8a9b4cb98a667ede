/** The timeline of a training run: its first steps or its slowest step, with bars that lead to their lines in the body. */
import type { TrainingTimeline } from '../../../runtime/api/point-details.ts';
import { element } from '../element.ts';
import { createTimelineChart, type TimelineChart } from './timeline-chart.ts';

export interface TrainingTimelineActions {
  /** Shows a line of the source, counted from 1. */
  onReveal(line: number): void;
  onSave(): void;
}

export function createTrainingTimeline(
  timelines: readonly TrainingTimeline[],
  { onReveal, onSave }: TrainingTimelineActions,
): Pick<TimelineChart, 'element' | 'restyle'> {
  const options = timelines.map(({ title }, index) => element('option', { value: String(index) }, title));
  const which = element('select', { 'aria-label': 'Steps of the timeline' }, ...options);
  const save = element('button', { type: 'button', class: 'action' }, 'Save for Perfetto');
  const content = element('div', { class: 'training-timeline' });
  let chart: TimelineChart | undefined;

  function show(): void {
    const timeline = timelines[Number(which.value)];
    const { bars, sources } = timeline;
    const sourceOf = (bar: number) => sources[bars.source[bar]] as TrainingTimeline['sources'][number] | undefined;
    chart = createTimelineChart(timeline, {
      controls: [which, save],
      describe(bar) {
        const { text, line } = sourceOf(bar) ?? {};
        const where = line === undefined ? '' : `; click to go to line ${line}`;
        return [element('div', {}, `step ${bars.step[bar]}${where}`), ...(text ? [element('code', {}, text)] : [])];
      },
      onClick(bar) {
        const line = sourceOf(bar)?.line;
        if (line !== undefined) onReveal(line);
      },
    });
    const links = sources.flatMap(({ text, line }) => {
      if (line === undefined) return [];
      const link = element(
        'button',
        { type: 'button', class: 'link', title: text },
        element('code', {}, `line ${line}`),
      );
      link.addEventListener('click', () => onReveal(line));
      return [' ', link];
    });
    // The same lines for the keyboard.
    const foot =
      links.length > 0 ? [element('p', { class: 'detail' }, 'Click a bar to go to its line:', ...links)] : [];
    content.replaceChildren(chart.element, ...foot);
  }

  which.addEventListener('change', () => {
    show();
    which.focus();
  });
  save.addEventListener('click', onSave);
  show();
  return { element: content, restyle: () => chart?.restyle() };
}
