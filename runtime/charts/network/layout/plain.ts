/** Places vertices that are linked directly, as a ring, row, grid or circle; `undefined` for other graphs. */
import type { Grid } from '../../../api/network.ts';
import { chainOf, type Graph, hammingDims, isCirculant } from './graph.ts';
import { circle, grid, type Point, row } from './points.ts';

export function placePlain(graph: Graph, known?: Grid): readonly Point[] | undefined {
  const { n } = graph;
  if (n === 1) return [[0, 0]];
  if (known) {
    const sides = known.dims.filter((side) => side > 1);
    return sides.length === 1 && known.wrap && n > 2 ? circle(n) : grid(known.dims);
  }
  if (n === 2) return row(2);
  const chain = chainOf(graph);
  if (chain) {
    const places = chain.isClosed ? circle(n) : row(n);
    const points: Point[] = [];
    for (const [i, vertex] of chain.order.entries()) points[vertex] = places[i];
    return points;
  }
  const dims = hammingDims(graph);
  if (dims) return grid(dims);
  return isCirculant(graph) ? circle(n) : undefined;
}
