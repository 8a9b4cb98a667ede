/** Whether the explicit paths of a schedule make no difference on a network, so that its symmetry can be used without them. */
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { createRouter } from '../../networks/routing/routing.ts';

/** `true` if there are no paths, or if they are declared as direct, and each is a single link that the network would also choose. */
export function followsRoutes({ paths, symmetry }: Schedule, network: Network | undefined): boolean {
  if (!paths) return true;
  if (!symmetry?.hasDirectPaths || !network || network.shape.nSwitches > 0) return false;
  if (!paths.start.every((first, path) => first === path)) return false;
  const { from, to } = network;
  const route = createRouter(network);
  return paths.links.every((link) => {
    if (from[link] === undefined) return false;
    const routed = route(from[link], to[link]);
    return routed.length === 1 && routed[0] === link;
  });
}
