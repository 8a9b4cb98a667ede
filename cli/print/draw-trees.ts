/** Draws the trees along which chunks are reduced and distributed. Chunks with the same trees share a drawing. */

import { count } from '../../driver/count.ts';
import type { Schedule } from '../../runtime/api/schedule.ts';
import { formatRanges } from './format-ranges.ts';
import { rankLabel } from './format-steps.ts';
import type { ShownTransfer } from './schedule-steps.ts';

/** Per rank, the parent: the receiver when reducing, or the sender when distributing; -1 for the root. */
type Parents = Int32Array;

interface ChunkTrees {
  readonly up: Parents;
  readonly down: Parents;
}

/** `only` selects a single chunk. */
export function drawTrees(
  steps: readonly (readonly ShownTransfer[])[],
  schedule: Schedule,
  only?: number,
  switchNames: readonly string[] = [],
  rankNames?: readonly string[],
): string {
  const { nRanks } = schedule;
  const labelOf = (vertex: number): string =>
    vertex < nRanks ? rankLabel(vertex, rankNames) : (switchNames[vertex - nRanks] ?? `switch ${vertex - nRanks}`);
  const trees = treesOf(steps, schedule);
  const groups = new Map<string, { readonly tree: ChunkTrees | undefined; readonly chunks: number[] }>();
  trees.forEach((tree, chunk) => {
    if (only !== undefined && chunk !== only) return;
    const key = tree ? `${tree.up.join()};${tree.down.join()}` : 'none';
    const group = groups.get(key);
    if (group) group.chunks.push(chunk);
    else groups.set(key, { tree, chunks: [chunk] });
  });
  return Array.from(groups.values(), ({ tree, chunks }) => drawGroup(tree, chunks, nRanks, labelOf)).join('\n');
}

function drawGroup(
  tree: ChunkTrees | undefined,
  chunks: readonly number[],
  nRanks: number,
  labelOf: (vertex: number) => string,
): string {
  const head =
    chunks.length === 1 ? `chunk ${chunks[0]}` : `${count(chunks.length, 'chunk')}: ${formatRanges(chunks, ', ')}`;
  if (!tree) return `${head}\n  no trees: ranks reduce data from several ranks and forward the result more than once\n`;
  const { up, down } = tree;
  if (up.join() === down.join()) return `${head}, up and down\n${draw(up, nRanks, labelOf)}`;
  return `${head}, up\n${draw(up, nRanks, labelOf)}${head}, down\n${draw(down, nRanks, labelOf)}`;
}

/** `undefined` for a chunk that is not reduced along one tree and distributed along another. */
function treesOf(
  steps: readonly (readonly ShownTransfer[])[],
  { nRanks, nSwitches = 0, nChunks }: Schedule,
): readonly (ChunkTrees | undefined)[] {
  const trees = Array.from({ length: nChunks }, () => ({
    up: new Int32Array(nRanks + nSwitches).fill(-1),
    down: new Int32Array(nRanks + nSwitches).fill(-1),
    isTwice: false,
  }));
  for (const { op, chunk, count: n, src, dst } of steps.flat()) {
    for (const tree of trees.slice(chunk, chunk + n)) {
      const [parents, child, parent] = op === 'reduce' ? [tree.up, src, dst] : [tree.down, dst, src];
      tree.isTwice ||= parents[child] >= 0;
      parents[child] = parent;
    }
  }
  const hasOneRoot = (parents: Parents) => rootsOf(parents, nRanks).length === 1;
  return trees.map(({ up, down, isTwice }) =>
    !isTwice && hasOneRoot(up) && hasOneRoot(down) ? { up, down } : undefined,
  );
}

/** Nodes without a parent. Switches without children do not count, because they are not part of the tree. */
function rootsOf(parents: Parents, nRanks: number): readonly number[] {
  const isParent = new Set(parents);
  return Array.from(parents.keys()).filter((v) => parents[v] < 0 && (v < nRanks || isParent.has(v)));
}

function draw(parents: Parents, nRanks: number, labelOf: (vertex: number) => string): string {
  const children: number[][] = Array.from(parents, () => []);
  parents.forEach((parent, rank) => {
    if (parent >= 0) children[parent].push(rank);
  });
  const lines: string[] = [];
  const visit = (rank: number, own: string, below: string): void => {
    lines.push(`${own}${labelOf(rank)}`);
    children[rank].forEach((child, i) => {
      const isLast = i === children[rank].length - 1;
      visit(child, `${below}${isLast ? '└─ ' : '├─ '}`, `${below}${isLast ? '   ' : '│  '}`);
    });
  };
  visit(rootsOf(parents, nRanks)[0], '  ', '  ');
  return `${lines.join('\n')}\n`;
}
