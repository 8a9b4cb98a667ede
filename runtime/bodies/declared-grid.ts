/** The grid that the body of a topology declares for its ranks, and errors in it. */

import type { Finding } from '../api/issue.ts';
import type { Grid, Network } from '../api/network.ts';
import { stridesOf } from '../networks/build/torus-steps.ts';
import { productOf } from './layout.ts';
import type { LaidOut } from './run-topology.ts';

/** `undefined` if the body declares none. Neighbours without a direct link are reached through switches. */
export function declaredGrid(layout: LaidOut): Grid | undefined {
  if (!layout.grid) return undefined;
  const { dims, wrap } = layout.grid;
  return { dims, wrap, ...(!hasAllLinks(layout, dims, wrap) && { routed: true as const }) };
}

function hasAllLinks({ nRanks, from, to }: LaidOut, dims: readonly number[], wrap: boolean): boolean {
  const joined = new Set<number>();
  for (let link = 0; link < from.length; link++) {
    if (from[link] >= 0 && to[link] >= 0) joined.add(from[link] * nRanks + to[link]);
  }
  return !findUnlinkedNeighbors({ dims, wrap }, (a, b) => joined.has(a * nRanks + b) && joined.has(b * nRanks + a));
}

/**
 * For a grid that was recognized with its sides in another order: the order in which its file numbers the ranks, such as
 * 8 x 3 for `node t[8, 3]`. `undefined` if the numbers follow no order of the sides.
 */
export function sidesOfFile({ shape: { grid, asWritten, nRanks }, from, to }: Network): readonly number[] | undefined {
  if (!grid || asWritten !== 'mixed') return undefined;
  const joined = new Set(Array.from(from, (tail, link) => (to[link] < nRanks ? tail * nRanks + to[link] : -1)));
  const areLinked = (a: number, b: number): boolean => joined.has(a * nRanks + b);
  return ordersOf(grid.dims).find((dims) => !findUnlinkedNeighbors({ dims, wrap: grid.wrap }, areLinked));
}

/** All different orders of these sides. */
function ordersOf(sides: readonly number[]): readonly (readonly number[])[] {
  if (sides.length < 2) return [sides];
  return [...new Set(sides)].flatMap((first) =>
    ordersOf(sides.toSpliced(sides.indexOf(first), 1)).map((rest) => [first, ...rest]),
  );
}

/** The first two neighbors of a grid that fail the test. */
export function findUnlinkedNeighbors(
  { dims, wrap }: Grid,
  areLinked: (a: number, b: number) => boolean,
): readonly [number, number] | undefined {
  const nRanks = productOf(dims);
  const strides = stridesOf(dims);
  for (let rank = 0; rank < nRanks; rank++) {
    for (let d = 0; d < dims.length; d++) {
      const isLast = Math.floor(rank / strides[d]) % dims[d] === dims[d] - 1;
      if (dims[d] < 2 || (isLast && !wrap)) continue;
      const next = isLast ? rank - (dims[d] - 1) * strides[d] : rank + strides[d];
      if (!areLinked(rank, next)) return [rank, next];
    }
  }
  return undefined;
}

export function checkGrid({ nRanks, grid }: LaidOut): readonly Finding[] {
  const places = grid?.dims.reduce((product, side) => product * side, 1);
  if (!grid || places === nRanks) return [];
  return [
    {
      code: 'topology/grid',
      message: `expected a grid of ${nRanks} ranks, found one of ${grid.dims.join(' x ')}`,
      hint: 'write sides whose product is the number of ranks; the last one varies fastest',
      statement: grid.at,
    },
  ];
}
