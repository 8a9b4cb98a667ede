/** The list from which a second point is chosen. */

import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { placesBySetting } from '../../../runtime/charts/tables/rows-by-setting.ts';
import { element } from '../element.ts';
import type { Row } from '../table/row-of-point.ts';
import type { CollectiveHost } from './collective-view.ts';
import type { OpenedPoint } from './opened-point.ts';

const MAX_OFFERED = 100;

type Axes = ExperimentReport['axes'];
type Host = Pick<CollectiveHost, 'nameBeside' | 'onCompare'>;

export const countDifferences = (a: Row, b: Row, axes: Axes): number =>
  axes.filter(({ name }) => (a[name] ?? null) !== (b[name] ?? null)).length;

/** Names the points, and puts the list into `container`. */
export function showRivals(
  container: HTMLElement,
  report: Pick<ExperimentReport, 'rows' | 'axes' | 'searches'>,
  points: readonly OpenedPoint[],
  host: Host,
): void {
  for (const [index, point] of points.entries())
    point.name = points.length > 1 ? host.nameBeside(point.axes, points[1 - index].axes) : '';
  const hadFocus = container.contains(document.activeElement);
  container.replaceChildren(rivalList(report, points[0].axes, points[1]?.axes, host) ?? '');
  if (hadFocus) container.querySelector('select')?.focus();
}

/** Offers the points that differ least from `open` first. `undefined` if there is no other point. */
function rivalList(
  report: Pick<ExperimentReport, 'rows' | 'axes' | 'searches'>,
  open: Row,
  rival: Row | undefined,
  { nameBeside, onCompare }: Host,
): HTMLElement | undefined {
  const { rows, axes } = report;
  const isRival = (row: Row): boolean => rival !== undefined && countDifferences(row, rival, axes) === 0;
  const offered = placesBySetting(report)
    .map((place) => ({ row: rows[place], distance: countDifferences(rows[place], open, axes) }))
    .filter(({ distance }) => distance > 0)
    .sort((a, b) => a.distance - b.distance)
    .filter(({ row }, index) => index < MAX_OFFERED || isRival(row));
  if (offered.length === 0 && !rival) return undefined;
  const list = element(
    'select',
    { title: 'Or hold Ctrl, Cmd or Shift, and click a second row or a second point of a chart' },
    element('option', {}, 'no other point'),
    ...offered.map(({ row }) => element('option', { selected: isRival(row) }, nameBeside(row, open))),
  );
  list.addEventListener('change', () => onCompare(offered[list.selectedIndex - 1]?.row));
  return element('label', { class: 'rival' }, 'Compare with', list);
}
