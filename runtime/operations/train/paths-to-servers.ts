/**
 * Routes between asynchronous workers and their servers. A server is a machine beside the rank that the algorithm names:
 * it is connected in the same way, with cables of its own. Servers that share the machine of their rank use its cables,
 * and its own worker sends nothing.
 */
import type { AlgorithmDescriptor, BoundKind } from '../../api/descriptor.ts';
import type { Hop, ServerTraffic } from '../../api/traffic.ts';
import { createRouter } from '../../networks/routing/routing.ts';
import { TrafficError } from '../point-result.ts';
import type { NetworkHistory } from './network-history.ts';
import { hopOn, type PhaseRoutes, phaseRoutes } from './phase-routes.ts';

type Direction = 'to' | 'back';

export function pathsToServers(
  history: NetworkHistory,
  { descriptor, values, label }: BoundKind<AlgorithmDescriptor>,
  reached: number,
): ServerTraffic {
  const { nRanks } = history.first.network.shape;
  const servers = descriptor.servers?.(values, nRanks);
  if (!servers) {
    const message = `asynchronous workers need a server, which \`${label}\` does not have: use \`parameterServer\``;
    throw new TrafficError({ code: 'workers/server', message });
  }
  const isColocated = descriptor.sharesMachines?.(values) ?? false;
  const phases = history.phases.map((phase) => phaseRoutes(history, phase, reached, createRouter));
  const ids = new Map<string, number>();

  /** A phase without some cable numbers its links differently, so a link is identified by its ends. */
  function idOf({ network }: PhaseRoutes, link: number, owner: number | undefined): number {
    const { from, to, outStart, outLinks } = network;
    let key = `${owner} ${link}`;
    if (phases.length > 1) {
      const siblings = outLinks.subarray(outStart[from[link]], outStart[from[link] + 1]);
      key = `${owner} ${from[link]} ${to[link]} ${siblings.filter((other) => to[other] === to[link]).indexOf(link)}`;
    }
    if (!ids.has(key)) ids.set(key, ids.size);
    return ids.get(key) as number;
  }

  function routeOf(routes: PhaseRoutes, worker: number, server: number, direction: Direction): readonly Hop[] {
    const between = direction === 'to' ? routes.route(worker, server) : routes.route(server, worker);
    const hops = worker === server && !isColocated ? routeBeside(routes, server, direction) : between;
    const depthAtServer = direction === 'to' ? hops.at(-1)?.depth : 0;
    const ownerOf = ({ depth }: Hop) => (!isColocated && depth === depthAtServer ? server : undefined);
    return hops.map((hop) => ({ ...hop, link: idOf(routes, hop.link, ownerOf(hop)) }));
  }

  const routesOf = (direction: Direction): ServerTraffic['to'] =>
    Array.from({ length: nRanks }, (_, worker) =>
      servers.map((server) => phases.map((routes) => routeOf(routes, worker, server, direction))),
    );
  const to = routesOf('to');
  const back = routesOf('back');
  const disconnected = (worker: number) => history.disconnected(`worker ${worker} and its server`);
  return { nLinks: ids.size, to, back, disconnected };
}

/** Between a server and the worker of its rank: through their switch, or else over a cable between the two machines. */
function routeBeside({ network }: PhaseRoutes, rank: number, direction: Direction): readonly Hop[] {
  const { outStart, outLinks, from, to, shape } = network;
  if (outStart[rank] === outStart[rank + 1]) return [];
  const out = outLinks[outStart[rank]];
  const reverse = from.findIndex((source, link) => source === to[out] && to[link] === rank);
  const into = reverse < 0 ? out : reverse;
  const links = to[out] >= shape.nRanks ? [out, into] : [direction === 'to' ? out : into];
  return links.map((link, depth) => hopOn(network, link, depth));
}
