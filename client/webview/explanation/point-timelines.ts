/** The timelines of opened points on one time axis, with their limiting links first. */
import type { Cable } from '../../../runtime/api/explanation.ts';
import { linkName } from '../../../runtime/api/point-details.ts';
import { limitingCables } from '../../../runtime/report/explanation/words.ts';
import { element } from '../element.ts';
import { createTimelineChart, type TimelineChart } from '../timeline/timeline-chart.ts';
import { explanationOf, type OpenedPoint } from './opened-point.ts';

/** Two timelines with this many lines each fit into a small window. */
const LINES_IN_PAIR = 8;

export interface PointTimelines {
  readonly element: HTMLElement;
  show(points: readonly OpenedPoint[]): void;
  /** To be called when an explanation has arrived. */
  highlight(): void;
  restyle(): void;
}

export function createPointTimelines(onSelect: (point: OpenedPoint, cable: Cable) => void): PointTimelines {
  const root = element('div', { class: 'point-timelines' });
  const charts = new Map<OpenedPoint, TimelineChart>();

  function highlight(): void {
    for (const [point, chart] of charts) {
      const explanation = explanationOf(point);
      chart.highlight(explanation && limitingCables(explanation).length > 0 ? explanation.limitingLinks : []);
    }
  }

  function partOf(point: OpenedPoint, points: readonly OpenedPoint[]): HTMLElement {
    const { timeline } = point;
    if (timeline?.kind !== 'timeline')
      return element('p', { class: 'detail' }, timeline?.kind === 'problem' ? `No timeline: ${timeline.message}` : '');
    const chart = createTimelineChart(timeline, undefined, {
      name: point.name,
      time: Math.max(...points.map((one) => (one.timeline?.kind === 'timeline' ? one.timeline.time : 0))),
      ...(points.length > 1 && { maxLines: LINES_IN_PAIR }),
      onMove(range) {
        for (const other of charts.values()) other.showRange(range);
      },
      onPickLine(name) {
        const cable = explanationOf(point)?.cables.find(({ links }) => links.some((link) => linkName(link) === name));
        if (cable) onSelect(point, cable);
      },
    });
    charts.set(point, chart);
    return chart.element;
  }

  return {
    element: root,
    highlight,
    show(points) {
      charts.clear();
      root.replaceChildren(...points.map((point) => partOf(point, points)));
      highlight();
    },
    restyle() {
      for (const chart of charts.values()) chart.restyle();
    },
  };
}
