/** The name and the colour that a point has in the legends of a report. */
import type { ChartModel, ExperimentReport, SeriesLook } from '../../api/report.ts';
import { seriesLooks } from '../../charts/drawing/series-looks.ts';
import { hasAxisValues } from '../../charts/tables/point-key.ts';
import { cellText, type Row } from '../../charts/tables/seed-means.ts';

export type ChartedPoints = Pick<ExperimentReport, 'axes' | 'rows' | 'charts' | 'comparison'>;

interface PointLook extends SeriesLook {
  /** The axis values for which the label stands. */
  readonly axes: Row;
}

/** From the first chart in which the point has its own colour. */
const pointLook = ({ charts }: ChartedPoints, point: Row): PointLook | undefined =>
  charts.flatMap(looksOfChart).find(({ axes }) => hasAxisValues(point, axes));

/**
 * The label in the legend or the answer, and further axis values if other points share it. With `other`, these are only
 * the values that distinguish the two. Empty for the only point.
 */
export function pointName(report: ChartedPoints, point: Row, other?: Row): string {
  const look = pointLook(report, point);
  const candidate = report.comparison?.criteria[0].conditions[0]?.ranking.find(({ axes }) =>
    hasAxisValues(point, axes),
  );
  const named = look?.axes ?? candidate?.axes ?? {};
  const label = Object.keys(named).length > 0 && (look?.label ?? candidate?.name);
  const namesakes = report.rows.filter((row) => hasAxisValues(row, named));
  const differs = (row: Row, axis: string): boolean => (row[axis] ?? null) !== (point[axis] ?? null);
  const further = report.axes
    .filter(({ name }) => (point[name] ?? null) !== null && (other ? differs(other, name) : name !== 'seed'))
    .filter(({ name }) => (namesakes.length === 0 ? !(name in named) : namesakes.some((row) => differs(row, name))))
    .map((axis) => `${typeof point[axis.name] === 'string' ? '' : `${axis.name} = `}${cellText(point, axis)}`);
  return [label, ...further].filter(Boolean).join(', ');
}

/** The looks of one point or two. If a legend draws both alike, the second gets another dash. */
export function distinctLooks(report: ChartedPoints, points: readonly Row[]): readonly SeriesLook[] {
  const [first, second] = points.map((point, index): SeriesLook => {
    const { colour = 0, pattern = 0 } = pointLook(report, point) ?? {};
    return { label: pointName(report, point, points[1 - index]), colour, pattern };
  });
  if (!second) return [first];
  const areAlike = first.colour === second.colour && first.pattern === second.pattern;
  return [first, areAlike ? { ...second, pattern: first.pattern + 1 } : second];
}

function looksOfChart(chart: ChartModel): readonly PointLook[] {
  if (chart.kind === 'heatmap' || chart.isStacked) return [];
  const looks = seriesLooks(chart.series);
  return chart.series.flatMap(({ role, axes = {}, quantity }, index): readonly PointLook[] => {
    const look = looks[index];
    if (role) return [];
    if (look.bars) {
      return look.bars.map(({ x, colour, colourName }) => ({
        label: colourName,
        colour,
        pattern: colour,
        axes: { [chart.x.label]: x },
      }));
    }
    // In a chart with several quantities, each label ends with one of them.
    const label = quantity ? look.label.slice(0, -`, ${quantity}`.length) : look.label;
    return Object.keys(axes).length > 0 ? [{ ...look, label, axes }] : [];
  });
}

/** `size = 16 MiB, alg = ring` */
export function placeOfRow(row: Row, axes: ExperimentReport['axes']): string {
  return axes.map((axis) => `${axis.name} = ${cellText(row, axis)}`).join(', ');
}
