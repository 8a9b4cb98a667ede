/** Verifies the path that a transfer names with `via`. Errors refer to the statement `at`. */

import type { Network } from '../api/network.ts';
import type { Paths, Schedule, TransferSink } from '../api/schedule.ts';
import { BodyError } from '../base/compiler/interpreter.ts';
import type { PathTable } from '../collectives/build/path-table.ts';

const MAX_LISTED = 8;

/** All vertices from the source to the destination. `via` may omit these two. A detour may revisit a vertex, but no link. */
export function completePath(
  network: Network,
  src: number,
  via: number | readonly number[],
  dst: number,
  at: number,
): number[] {
  const path: number[] = Array.isArray(via) ? [...via] : [via];
  if (path[0] !== src) path.unshift(src);
  if (path.at(-1) !== dst) path.push(dst);
  const nVertices = network.shape.nRanks + network.shape.nSwitches;
  path.forEach((vertex, i) => {
    if (!Number.isInteger(vertex) || vertex < 0 || vertex >= nVertices) {
      const message = `expected a rank or switch in 0 .. ${nVertices - 1} after \`via\`, found ${vertex}`;
      throw new BodyError('algorithm/incorrect', at, message);
    }
    if (path.some((earlier, j) => j < i && earlier === vertex && path[j - 1] === path[i - 1])) {
      const [tail, head] = [path[i - 1], vertex].map((end) => describeVertex(network, end));
      const message = `the path ${path.join(' -> ')} goes from ${tail} to ${head} twice`;
      throw new BodyError(
        'algorithm/incorrect',
        at,
        message,
        'list the vertices in order from the sender to the receiver',
      );
    }
  });
  return path;
}

/** Returns the index of the path for a message of `count` chunks. */
export function addPath(
  table: PathTable,
  network: Network,
  path: readonly number[],
  count: number,
  at: number,
): number {
  const found = table.through(path, count);
  if (typeof found === 'number') return found;
  const [tail, head] = [found.from, found.to].map((vertex) => describeVertex(network, vertex));
  const successors = [...new Set(network.to.filter((_, link) => network.from[link] === found.from))];
  const listed = `${successors.slice(0, MAX_LISTED).join(', ')}${successors.length > MAX_LISTED ? ', …' : ''}`;
  const message = `the path ${path.join(' -> ')} needs a link from ${tail} to ${head}, found none`;
  throw new BodyError(
    'algorithm/incorrect',
    at,
    message,
    `name every hop; ${tail} has links to ${listed || 'nothing'}`,
  );
}

const describeVertex = ({ shape }: Network, vertex: number): string =>
  `${vertex < shape.nRanks ? 'rank' : 'switch'} ${vertex}`;

/** Whether every transfer has a path, and no link has two transfers in a step. */
export function hasDisjointPaths({ nSteps, emit }: Schedule, { start, links }: Paths, nLinks: number): boolean {
  const usedInStep = new Int32Array(nLinks).fill(-1);
  let isDisjoint = true;
  for (let step = 0; step < nSteps && isDisjoint; step++) {
    const use: TransferSink['copy'] = (_chunk, _src, _dst, _count, path = -1) => {
      isDisjoint &&= path >= 0;
      for (let i = start[path]; isDisjoint && i < start[path + 1]; i++) {
        isDisjoint = usedInStep[links[i]] < step;
        usedInStep[links[i]] = step;
      }
    };
    emit(step, { reduce: use, copy: use });
  }
  return isDisjoint;
}
