/** Gives the channels of a schedule the planes of its network in turn. The route of a network depends only on the two ranks. */
import type { Network } from '../../api/network.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { type ChannelPath, countPlanes, pathsOnPlanes } from '../../networks/routing/planes.ts';
import { createRouter } from '../../networks/routing/routing.ts';

/**
 * Returns `schedule` itself without planes or channels, and on a network whose messages all take the first shortest
 * path. Paths that the algorithm names are kept.
 */
export function spreadOverPlanes(schedule: Schedule, network: Network): Schedule {
  const { symmetry, ...rest } = schedule;
  if (!network.shape.spread || (symmetry && !schedule.channelOf) || countPlanes(network) === 1) return schedule;
  if (!hasChannels(schedule)) return schedule;
  const nVertices = network.outStart.length - 1;
  const channelOf = (chunk: number): number => schedule.channelOf?.(chunk) ?? 0;
  const indices = new Map<number, number>();
  const connections: { readonly src: number; readonly dst: number; readonly channel: number }[] = [];
  const connectionOf = (chunk: number, src: number, dst: number, channel = channelOf(chunk)): number => {
    const key = (channel * nVertices + src) * nVertices + dst;
    if (!indices.has(key)) indices.set(key, connections.push({ src, dst, channel }) - 1);
    return indices.get(key)!;
  };
  visitRouted(schedule, connectionOf);

  const route = createRouter(network);
  const routed = connections.map(({ src, dst, channel }): ChannelPath => ({ channel, links: route(src, dst) }));
  const start = Array.from(schedule.paths?.start ?? [0]);
  const links = Array.from(schedule.paths?.links ?? []);
  const pathOf = pathsOnPlanes(network, routed).map((path) => (path ? start.push(links.push(...path)) - 2 : -1));
  if (pathOf.every((path) => path < 0)) return schedule;
  return {
    ...rest,
    paths: { start: Int32Array.from(start), links: Int32Array.from(links) },
    emit(step, out) {
      const rerouted =
        (operation: keyof TransferSink): TransferSink['copy'] =>
        (chunk, src, dst, count, own = -1, after, channel) => {
          const path = own >= 0 ? own : pathOf[connectionOf(chunk, src, dst, channel)];
          out[operation](chunk, src, dst, count, path, after, channel);
        };
      schedule.emit(step, { reduce: rerouted('reduce'), copy: rerouted('copy') });
    },
  };
}

function hasChannels(schedule: Schedule): boolean {
  const channels = new Set<number>();
  visitRouted(schedule, (chunk, _src, _dst, channel) => channels.add(channel ?? schedule.channelOf?.(chunk) ?? 0));
  return channels.size > 1;
}

/** Visits the transfers that have no path. */
function visitRouted(
  schedule: Schedule,
  visit: (chunk: number, src: number, dst: number, channel?: number) => void,
): void {
  const send: TransferSink['copy'] = (chunk, src, dst, _count, path = -1, _after, channel) => {
    if (path < 0) visit(chunk, src, dst, channel);
  };
  for (let step = 0; step < schedule.nSteps; step++) schedule.emit(step, { reduce: send, copy: send });
}
