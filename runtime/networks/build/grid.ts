/**
 * Shape and links of grids in any number of dimensions, with or without wrap-around: ring, line, torus, mesh and hypercube. Ranks are in
 * row-major order: the last coordinate varies fastest.
 */
import type { Network, NetworkShape } from '../../api/network.ts';
import { alongDimension, type GridLinkValues } from './grid-link-params.ts';
import { buildNetwork } from './network-builder.ts';
import { stridesOf } from './torus-steps.ts';

/** A closed formula without loops over ranks. Huge sizes yield `Infinity`. */
export function gridShape(dims: readonly number[], wrap: boolean): NetworkShape {
  const nRanks = product(dims);
  let nLinks = 0;
  for (const side of dims) nLinks += linksAlong(side, nRanks, wrap);
  return { nRanks, nSwitches: 0, nLinks, grid: { dims, wrap }, diameter: gridDiameter(dims, wrap) };
}

/**
 * Adds the links of each rank by dimension, from the slowest to the fastest, first to the lower, then to the upper neighbour, also if it is
 * reached by wrap-around. On a 2D grid the order is north, south, west, east. It must not change, because MultiTree breaks ties by it.
 */
export function buildGrid(
  dims: readonly number[],
  wrap: boolean,
  { bandwidth, latency, interfaces }: GridLinkValues,
): Network {
  const shape = gridShape(dims, wrap);
  const strides = stridesOf(dims);
  return buildNetwork(shape, interfaces, (link) => {
    for (let rank = 0; rank < shape.nRanks; rank++) {
      for (let d = 0; d < dims.length; d++) {
        const minus = gridNeighbour(rank, dims[d], strides[d], -1, wrap);
        const plus = gridNeighbour(rank, dims[d], strides[d], +1, wrap);
        const speed = alongDimension(bandwidth, d);
        const delay = alongDimension(latency, d);
        if (minus >= 0) link(rank, minus, speed, delay, minus < rank ? 'grid' : 'wrap');
        if (plus >= 0) link(rank, plus, speed, delay, plus > rank ? 'grid' : 'wrap');
      }
    }
  });
}

/** The next rank along a dimension, or -1 at the border. Dimensions of length 2 do not wrap, because they have one cable. */
function gridNeighbour(rank: number, side: number, stride: number, sign: -1 | 1, wrap: boolean): number {
  const place = Math.floor(rank / stride) % side;
  const target = place + sign;
  if (target >= 0 && target < side) return rank + sign * stride;
  return wrap && side > 2 ? rank - sign * (side - 1) * stride : -1;
}

/** Number of directed links along one dimension of a grid of `nRanks`. */
function linksAlong(side: number, nRanks: number, wrap: boolean): number {
  if (side <= 1) return 0;
  return wrap && side > 2 ? 2 * nRanks : 2 * (side - 1) * (nRanks / side);
}

function gridDiameter(dims: readonly number[], wrap: boolean): number {
  return dims.reduce((sum, side) => sum + (wrap ? Math.floor(side / 2) : side - 1), 0);
}

function product(factors: readonly number[]): number {
  return factors.reduce((a, b) => a * b, 1);
}
