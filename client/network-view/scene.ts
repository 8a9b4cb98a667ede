/** The geometry of a drawn network: the paths of its cables, its bounds, and what is at a point. */

import type { NetworkPicture } from '../../runtime/api/network-picture.ts';
import { type Bend, bendsOf, distanceTo } from '../../runtime/charts/network/cable-paths.ts';
import type { Point } from '../../runtime/charts/network/layout/points.ts';
import { nameSides } from '../../runtime/charts/network/name-sides.ts';
import { addCable } from './add-cable.ts';
import type { ClosedNodes } from './closed-nodes.ts';
import { colouredClasses } from './coloured-classes.ts';
import { colourValues } from './colouring.ts';
import { SHARED } from './colours.ts';
import { speedShares } from './speed-shares.ts';

/** Number of colours for the traffic of cables. */
const SHADES = 16;
export const SWITCH_RADIUS = 0.32;

export type Hit = { readonly vertex: number } | { readonly cable: number };

export interface Scene {
  readonly picture: NetworkPicture;
  readonly closed: ClosedNodes | undefined;
  readonly points: readonly Point[];
  readonly bends: readonly Bend[];
  /** The direction from each vertex to its name, if it has room; empty for a network without names. */
  readonly sides: readonly (Point | undefined)[];
  bendBetween(from: number, to: number): Bend;
  /**
   * Cables with the same colour and width share a path. `share` of the colour ramp: the traffic, otherwise the speed.
   */
  readonly strokes: readonly {
    readonly path: Path2D;
    readonly share: number | undefined;
    readonly width: number;
    /** With several jobs: the job whose colour it has instead. The width then shows the traffic. */
    readonly job?: number;
    /** The index of its link class in `colouredClasses`, or -1. */
    readonly linkClass: number;
  }[];
}

export function sceneOf(picture: NetworkPicture, points: readonly Point[], closed: ClosedNodes | undefined): Scene {
  const lines = linesOf(picture, points);
  const sides = picture.names ? nameSides(points, picture.ends, picture.nRanks) : [];
  return { picture, points, closed, sides, ...lines, bendBetween: findBends(picture, lines.bends) };
}

/** Groups cables by appearance, so that a frame needs about ten strokes. */
function linesOf(picture: NetworkPicture, points: readonly Point[]): Pick<Scene, 'bends' | 'strokes'> {
  const { ends, speedOf, speeds, traffic } = picture;
  const bends = bendsOf(points, ends);
  const fastest = Math.max(...speeds.map(({ forward, back }) => Math.max(forward, back)));
  const widths = speeds.map(({ forward, back }) => 1 + Math.sqrt(Math.max(forward, back) / fastest || 0));
  const thinness = speedOf.length > 400 ? 0.6 : 1;
  const { values, full } = colourValues(picture);
  const { bandwidths, shares } = speedShares(speeds);
  const classes = colouredClasses(picture);
  const strokes = new Map<string, Scene['strokes'][number]>();
  for (let cable = 0; cable < speedOf.length; cable++) {
    const shareOfLoad =
      values[cable] > 0 ? Math.min(1, Math.ceil((values[cable] / full) * SHADES) / SHADES) : undefined;
    const share = traffic || bandwidths.length < 2 ? shareOfLoad : shares[speedOf[cable]];
    const users = (picture.jobs?.length ?? 0) > 1 ? traffic?.flows?.jobsOn[cable] : undefined;
    const job = users && users.length > 1 ? SHARED : users?.[0];
    const ofSpeed = speeds.length > 1 ? widths[speedOf[cable]] : 1.6;
    const ofLoad = traffic?.flows ? 0.7 + 2.3 * (share ?? 0) ** 2 : 1 + 2 * (share ?? 0);
    const width = (traffic?.flows || traffic?.utilization ? ofLoad : ofSpeed) * thinness;
    const linkClass = classes.findIndex(({ name }) => name === picture.classes?.[cable]);
    const key = `${share} ${width} ${job} ${linkClass}`;
    const stroke = strokes.get(key) ?? { path: new Path2D(), share, width, job, linkClass };
    strokes.set(key, stroke);
    addCable(stroke.path, points[ends[2 * cable]], points[ends[2 * cable + 1]], bends[cable]);
  }
  // The busiest or fastest cables are drawn last, after them those that jobs share.
  const order = ({ share = 0, job }: Scene['strokes'][number]): number => share + Number(job === SHARED);
  return { bends, strokes: [...strokes.values()].sort((a, b) => order(a) - order(b)) };
}

/** Finds the curve between two vertices; the index is created on first use. */
function findBends({ ends }: NetworkPicture, bends: readonly Bend[]): Scene['bendBetween'] {
  let byPair: Map<string, Bend> | undefined;
  return (from, to) => {
    byPair ??= new Map(bends.map((bend, cable) => [`${ends[2 * cable]} ${ends[2 * cable + 1]}`, bend]));
    return byPair.get(from < to ? `${from} ${to}` : `${to} ${from}`);
  };
}

export function cablesAt({ ends }: NetworkPicture, hit: Hit): number[] {
  if ('cable' in hit) return [hit.cable];
  const found: number[] = [];
  for (let i = 0; i < ends.length; i++) if (ends[i] === hit.vertex) found.push(i >> 1);
  return found;
}

/** The vertex at a point, otherwise the nearest cable within a few px. */
export function hitOf({ picture: { ends }, points, bends }: Scene, place: Point, k: number): Hit | undefined {
  const near = Math.max(SWITCH_RADIUS, 5 / k);
  const vertex = points.findIndex(([x, y]) => Math.abs(x - place[0]) < near && Math.abs(y - place[1]) < near);
  if (vertex >= 0) return { vertex };
  let [closest, distance] = [-1, 5 / k];
  for (let cable = 0; cable < bends.length; cable++) {
    const found = distanceTo(place, points[ends[2 * cable]], points[ends[2 * cable + 1]], bends[cable]);
    if (found < distance) [closest, distance] = [cable, found];
  }
  return closest < 0 ? undefined : { cable: closest };
}
