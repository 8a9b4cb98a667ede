/** The warning for exports whose formats have only the source and the destination of a transfer. */
import type { Network } from '../../api/network.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { createLinksOf } from './cable-traffic.ts';

const LOST_PATHS =
  'this format cannot keep the paths of the transfers: the real network routes the messages, so times can differ';

/** Returns `undefined` if no path is pinned, and every transfer takes the route of the network. */
export function lostPaths(network: Network, schedule: Schedule): string | undefined {
  if (!schedule.paths) return undefined;
  const linksOf = createLinksOf(network, schedule);
  let isLost = schedule.hasPinnedPaths === true;
  const compare: TransferSink['copy'] = (_chunk, src, dst, _count, path = -1) => {
    isLost ||= path >= 0 && linksOf(src, dst, path).join() !== linksOf(src, dst, -1).join();
  };
  for (let step = 0; step < schedule.nSteps && !isLost; step++) schedule.emit(step, { reduce: compare, copy: compare });
  return isLost ? LOST_PATHS : undefined;
}
