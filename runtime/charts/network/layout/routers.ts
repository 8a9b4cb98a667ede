/**
 * Layout of networks whose switches are linked with each other, each surrounded by its ranks: a dragonfly as a circle
 * of groups, a bipartite graph as two rows, and grids, rings and circles. `undefined` for other forms, and if a rank
 * has several switches.
 */
import type { Groups } from '../../../api/network.ts';
import { completeSides, type Graph } from './graph.ts';
import { placePlain } from './plain.ts';
import { circle, type Point } from './points.ts';

export function placeRouters(
  nRanks: number,
  neighbours: readonly (readonly number[])[],
  ends: readonly number[],
  groups: Groups | undefined,
): readonly Point[] | undefined {
  const nSwitches = neighbours.length - nRanks;
  const isAlone = (rank: number) => neighbours[rank].length === 1 && neighbours[rank][0] >= nRanks;
  for (let rank = 0; rank < nRanks; rank++) if (!isAlone(rank)) return undefined;
  const between: number[] = [];
  for (let i = 0; i < ends.length; i += 2) {
    if (ends[i] >= nRanks && ends[i + 1] >= nRanks) between.push(ends[i] - nRanks, ends[i + 1] - nRanks);
  }
  const graph: Graph = { n: nSwitches, ends: between };
  const ranksOf = Array.from({ length: nSwitches }, (_, s) => neighbours[nRanks + s].filter((near) => near < nRanks));
  const most = Math.max(...ranksOf.map((ranks) => ranks.length));

  const sides = nSwitches > 2 ? completeSides(graph) : undefined;
  if (sides?.every((side) => side.length > 1)) return placeSides(sides, ranksOf, nRanks);

  const plain = placePlain(graph);
  const room = 2.2 + most / 4;
  const grouped = plain ? undefined : placeGroups(ranksOf, groups, most, room);
  const routers = plain ? plain.map(([x, y]): Point => [x * room, y * room]) : grouped?.routers;
  if (!routers) return undefined;
  const middle = middleOf(routers);
  const points: Point[] = [];
  for (const [s, [x, y]] of routers.entries()) {
    points[nRanks + s] = [x, y];
    const outwards = grouped?.directions[s] ?? Math.atan2(y - middle[1], x - middle[0]);
    const ranks = ranksOf[s];
    // On a circle, ranks are outside; on a grid, they are around the switch.
    const isRound = !plain || isOnCircle(routers, middle);
    const radius = isRound ? reachOf(ranks.length) : Math.max(0.8, ranks.length / 7);
    const spread = Math.min(Math.PI, (RANK_GAP / radius) * ranks.length);
    for (const [i, rank] of ranks.entries()) {
      const angle = isRound ? outwards + ((i + 0.5) / ranks.length - 0.5) * spread : angleOnGrid(i, ranks.length);
      points[rank] = [x + radius * Math.cos(angle), y + radius * Math.sin(angle)];
    }
  }
  return points;
}

/** Fills the quadrants around a switch, so that no rank lies on the cables of its row or column. */
const angleOnGrid = (index: number, nRanks: number): number => ((index + 0.5) / Math.ceil(nRanks / 4)) * (Math.PI / 2);

/** Least distance of neighbouring ranks that are outside of a circle of switches. */
const RANK_GAP = 0.8;

/** Distance of these ranks from their switch. */
const reachOf = (nRanks: number): number => Math.max(0.8, nRanks / 3);

/** Two rows of switches, with their ranks outside. */
function placeSides(
  sides: readonly [readonly number[], readonly number[]],
  ranksOf: readonly (readonly number[])[],
  nRanks: number,
): readonly Point[] {
  const points: Point[] = [];
  const width = Math.max(1, ...ranksOf.map((ranks) => ranks.length)) + 0.8;
  const height = Math.max(2.5, 0.25 * width * Math.max(...sides.map((side) => side.length)));
  for (const [s, side] of sides.entries()) {
    for (const [i, router] of side.entries()) {
      const x = (i + 0.5) * width;
      points[nRanks + router] = [x, s * height];
      const ranks = ranksOf[router];
      for (const [k, rank] of ranks.entries())
        points[rank] = [x + k - (ranks.length - 1) / 2, s === 0 ? -1.6 : height + 1.6];
    }
  }
  return points;
}

/**
 * In pairs of routers, the weight of the direction away from the other groups; ranks of larger groups are around their
 * group.
 */
const OUTWARDS = 0.8;

interface GroupedRouters {
  readonly routers: readonly Point[];
  /** For each router, the angle at which its ranks are. */
  readonly directions: readonly number[];
}

/**
 * A circle of groups, each a small circle that is turned so that no router is behind another one. `most` ranks are on a
 * router.
 */
function placeGroups(
  ranksOf: readonly (readonly number[])[],
  groups: Groups | undefined,
  most: number,
  room: number,
): GroupedRouters | undefined {
  if (!groups || ranksOf.some((ranks) => ranks.length === 0)) return undefined;
  const members = new Map<number, number[]>();
  for (const [s, ranks] of ranksOf.entries()) {
    const group = Math.floor(ranks[0] / groups.size);
    members.set(group, [...(members.get(group) ?? []), s]);
  }
  if (members.size < 2 || members.size === ranksOf.length) return undefined;
  const size = Math.max(...[...members.values()].map((group) => group.length));
  const isPair = size === 2;
  const lean = isPair ? OUTWARDS : 0;
  const reach = reachOf(most);
  const radius = Math.hypot(...circle(size)[0]) * (isPair ? room * 0.6 : 2 * reach + RANK_GAP / 2);
  const breadth = 2 * (radius + reach) + RANK_GAP;
  const routers: Point[] = [];
  const directions: number[] = [];
  for (const [g, [x, y]] of circle(members.size).entries()) {
    const outwards = Math.atan2(y, x);
    for (const [i, router] of [...members.values()][g].entries()) {
      const angle = outwards + (2 * Math.PI * (i + 0.5)) / size;
      const [right, down] = [Math.cos(angle), Math.sin(angle)];
      routers[router] = [x * breadth + radius * right, y * breadth + radius * down];
      directions[router] = Math.atan2(down + lean * Math.sin(outwards), right + lean * Math.cos(outwards));
    }
  }
  return { routers, directions };
}

function middleOf(points: readonly Point[]): Point {
  const sum = points.reduce<Point>(([x, y], [u, v]) => [x + u, y + v], [0, 0]);
  return [sum[0] / points.length, sum[1] / points.length];
}

function isOnCircle(points: readonly Point[], [x, y]: Point): boolean {
  const radii = points.map(([u, v]) => Math.hypot(u - x, v - y));
  return points.length > 2 && Math.max(...radii) - Math.min(...radii) < 1e-6 * Math.max(...radii);
}
