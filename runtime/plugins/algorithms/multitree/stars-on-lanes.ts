/**
 * Trees for a single switch to which every rank has k parallel cables (lanes). Grown greedily on all lanes, the trees get
 * inner ranks and gaps, and can be slower than on one lane. If one lane gives stars, their edges do not depend on
 * each other, so k steps run at once.
 */
import type { Network } from '../../../api/network.ts';
import { createPathList, type Trees } from '../../../collectives/index.ts';
import { buildNetwork } from '../../../networks/index.ts';
import { type GrowOptions, treesInSlices } from './grow-trees.ts';

/** Returns `undefined` for other networks, and if the trees of one lane are not stars without gaps. */
export function* starsOnLanes(network: Network, options: GrowOptions): Generator<void, Trees | undefined, void> {
  const lanes = lanesOfRanks(network);
  if (!lanes) return undefined;
  const { nRanks } = network.shape;
  const single = buildNetwork({ nRanks, nSwitches: 1, nLinks: 2 * nRanks }, 0, (add) => {
    for (let rank = 0; rank < nRanks; rank++) {
      add(rank, nRanks, 1, 0);
      add(nRanks, rank, 1, 0);
    }
  });
  const { nSteps, stepStart, root, path, paths } = yield* treesInSlices(single, options);
  if (nSteps !== nRanks - 1) return undefined;

  const nLanes = lanes.up[0].length;
  const pathList = createPathList(network.shape.nLinks);
  const pathOnLanes = new Int32Array(path.length);
  for (let step = 0; step < nSteps; step++) {
    const lane = step % nLanes;
    for (let edge = stepStart[step]; edge < stepStart[step + 1]; edge++) {
      const [up, down] = paths.links.subarray(paths.start[path[edge]]);
      if (single.from[up] !== root[edge]) return undefined;
      pathOnLanes[edge] = pathList.add(lanes.up[root[edge]][lane], [lanes.down[single.to[down]][lane]]);
    }
  }
  const starts = stepStart.filter((_, step) => step % nLanes === 0 || step === nSteps);
  return { nRanks, nSteps: starts.length - 1, stepStart: starts, root, path: pathOnLanes, paths: pathList.finish() };
}

/** By rank: its links to and from the switch, if all ranks have several equal ones that they can use at once. */
function lanesOfRanks(network: Network): Record<'up' | 'down', readonly (readonly number[])[]> | undefined {
  const { shape, from, to, interfaces } = network;
  const { nRanks, nSwitches, nLinks, uneven } = shape;
  const nLanes = nLinks / (2 * nRanks);
  if (nSwitches !== 1 || nRanks < 2 || uneven || nLanes <= 1 || (interfaces > 0 && interfaces < nLanes))
    return undefined;
  const [up, down] = [0, 1].map(() => Array.from({ length: nRanks }, (): number[] => []));
  for (let link = 0; link < nLinks; link++) {
    if (to[link] === nRanks) up[from[link]].push(link);
    else if (from[link] === nRanks) down[to[link]].push(link);
  }
  return [...up, ...down].every(({ length }) => length === nLanes) ? { up, down } : undefined;
}
