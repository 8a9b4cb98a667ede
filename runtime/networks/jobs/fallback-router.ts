/** The routes of a job that uses PCIe or the spines between rails, by the rules of NCCL. */
import type { Network } from '../../api/network.ts';
import type { Flow, FlowsOf } from '../../api/routing.ts';
import { linksFrom } from '../build/links-from.ts';
import { degradedRouter, type Routing } from '../routing/fabric-router.ts';
import { distancesTo } from '../routing/routing.ts';
import { spreadPath } from '../routing/spread-path.ts';

/** Returns `undefined` if it has no path. */
export type PartialRouter = (...connection: Parameters<FlowsOf>) => readonly Flow[] | undefined;

/**
 * A message takes a direct link, or else passes one switch or one GPU of the job. All other messages pass only
 * switches, among which `routing` chooses. `network` is a result of `withFallbackPaths`.
 */
export function fallbackRouter(
  network: Network,
  isOwnLink: (link: number) => boolean,
  routing?: Routing,
): PartialRouter {
  const { beforeFallback: before = network, fallbackPaths, linkClass } = network;
  const hasSpines = fallbackPaths?.kind === 'spines';
  const isNvlink = (link: number): boolean => (hasSpines ? linkClass?.[link] === 'node' : link < before.from.length);
  const speeds = network.bandwidth.map((_, link) => Number(isOwnLink(link) && !isNvlink(link)));
  const throughSwitches = degradedRouter(network, routing, speeds);
  return (src, dst, connection) => {
    const near = nearPath(before, isOwnLink, src, dst);
    if (near) return [{ links: near }];
    const links = hasSpines && !routing ? pathOverSpines(network, src, dst) : undefined;
    return links?.every((link) => speeds[link] > 0) ? [{ links }] : throughSwitches(src, dst, connection);
  };
}

const linkBetween = (network: Network, tail: number, head: number): number | undefined =>
  linksFrom(network, tail).find((link) => network.to[link] === head);

/** The direct link, or else the fastest path of two links. */
function nearPath(
  network: Network,
  isOwnLink: (link: number) => boolean,
  src: number,
  dst: number,
): readonly number[] | undefined {
  if (src === dst) return [];
  const direct = linkBetween(network, src, dst);
  if (direct !== undefined && isOwnLink(direct)) return [direct];
  const { to, rated = network.bandwidth } = network;
  const paths = [...linksFrom(network, src)].filter(isOwnLink).flatMap((first) => {
    const second = linkBetween(network, to[first], dst);
    return second !== undefined && isOwnLink(second) ? [[first, second]] : [];
  });
  const speedOf = ([first, second]: readonly number[]): number => Math.min(rated[first], rated[second]);
  return paths.sort((a, b) => speedOf(b) - speedOf(a))[0];
}

/** Each NIC sends and receives over the uplink of its own port, so flows only collide if leaves are oversubscribed. */
function pathOverSpines(network: Network, src: number, dst: number): readonly number[] {
  const { from, to, outStart } = network;
  const hops = distancesTo(network)(outStart.length - 2);
  const upFrom = (vertex: number): number[] => {
    const [first] = spreadPath(network, hops, vertex, 0);
    const port = linksFrom(network, to[first]).findIndex((link) => to[link] === vertex);
    return [...spreadPath(network, hops, vertex, port)];
  };
  const up = upFrom(src);
  const down = upFrom(dst);
  const reversed = down.filter((link) => !up.includes(link)).reverse();
  return [
    ...up.filter((link) => !down.includes(link)),
    ...reversed.map((link) => linkBetween(network, to[link], from[link]) ?? -1),
  ];
}
