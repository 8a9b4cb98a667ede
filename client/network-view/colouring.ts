/** What the colours of cables show of their traffic, and the scale of these colours. */
import type { NetworkPicture } from '../../runtime/api/network-picture.ts';
import type { ChartModelAxis } from '../../runtime/api/report.ts';
import { type ColourScale, colourScale } from '../../runtime/charts/drawing/colour-scale.ts';
import { collidingLoads } from './collisions.ts';

export type Colouring = 'utilization' | 'data';

const maximumOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

/** With several jobs, colours mean jobs. A training has only busy times. */
export const hasChoice = ({ traffic, jobs = [] }: NetworkPicture): boolean =>
  traffic !== undefined && !traffic.busiestLink && jobs.length < 2;

/** For each cable forward and back. Before a run there is no time, so it is relative to the busiest cable. */
export function utilizationOf({ traffic, speeds, speedOf }: NetworkPicture): readonly number[] {
  if (!traffic || traffic.utilization) return traffic?.utilization ?? [];
  const busy = traffic.load.map(
    (load, side) => load && load / speeds[speedOf[side >> 1]][side % 2 ? 'back' : 'forward'],
  );
  const full = traffic.run ? traffic.run.time / traffic.run.size : maximumOf(busy);
  return busy.map((own) => (full > 0 ? own / full : 0));
}

/** The traffic of the result has a `utilization` only if that gives the colours. */
export function withColouring(picture: NetworkPicture, chosen: Colouring | undefined): NetworkPicture {
  if (!picture.traffic) return picture;
  const colouring = chosen ?? (collidingLoads(picture) ? 'data' : 'utilization');
  const utilization = hasChoice(picture) && colouring === 'utilization' ? utilizationOf(picture) : undefined;
  return { ...picture, traffic: { ...picture.traffic, utilization } };
}

/** Per cable, in its busier direction: the value that gives its colour. `full` is the value at the end of the scale. */
export function colourValues(picture: NetworkPicture): { readonly values: readonly number[]; readonly full: number } {
  const { traffic, speedOf } = picture;
  const busier = (sides: readonly number[]): number[] =>
    speedOf.map((_, cable) => Math.max(sides[2 * cable], sides[2 * cable + 1]));
  if (traffic?.utilization) return { values: busier(traffic.utilization), full: 1 };
  const values = collidingLoads(picture) ?? (traffic ? busier(traffic.load) : []);
  return { values, full: maximumOf(values) };
}

export function trafficScale(picture: NetworkPicture): ColourScale {
  const { utilization, busiestLink, run } = picture.traffic ?? {};
  const { full } = colourValues(picture);
  const scaleTo = (end: number, axis: Pick<ChartModelAxis, 'label' | 'unit' | 'shownAs'>): ColourScale =>
    colourScale({ value: { ...axis, scale: 'linear', limits: { min: 0, max: end } }, cells: [[0, end]] });
  if (utilization || busiestLink)
    return scaleTo(full, {
      label: run ? 'utilization' : 'relative to the busiest cable',
      unit: '',
      shownAs: 'percent',
    });
  return run
    ? scaleTo(full * run.size, { label: 'data', unit: 'B' })
    : scaleTo(full, { label: 'message sizes', unit: '' });
}
