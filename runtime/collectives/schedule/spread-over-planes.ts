/** Gives the channels or messages of a schedule the planes of its network in turn. The route of a network depends only on the two ranks. */
import type { Network } from '../../api/network.ts';
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { addStep, balancedPaths, hasUnequalPlanes } from '../../networks/routing/balance-planes.ts';
import { countPlanes, pathsOnPlanes } from '../../networks/routing/planes.ts';
import { createRouter } from '../../networks/routing/routing.ts';

/** See `PlaneTrial`. */
export type ScheduleTrial = (moved: Schedule, network: Network) => boolean | undefined;

interface Connection {
  readonly src: number;
  readonly dst: number;
  readonly channel: number;
  /** See `SteppedPath`. */
  chunks: number;
  readonly steps: number[];
}

/**
 * Returns `schedule` itself without planes, on equal planes without channels, and on a network whose messages all take the
 * first shortest path. Paths that the algorithm names are kept.
 */
export function spreadOverPlanes(schedule: Schedule, network: Network, winsTrial: ScheduleTrial): Schedule {
  const { spread, asWritten, uneven } = network.shape;
  const mayHaveChannels = !schedule.symmetry || schedule.channelOf !== undefined;
  const mayBeUnequal = !schedule.paths && (asWritten || uneven || network.rated !== undefined);
  if (!spread || !(mayHaveChannels || mayBeUnequal) || countPlanes(network) === 1) return schedule;
  const isByChannels = mayHaveChannels && hasChannels(schedule);
  if (!isByChannels && !(mayBeUnequal && hasUnequalPlanes(network))) return schedule;
  const nVertices = network.outStart.length - 1;
  const channelOf = (chunk: number): number => schedule.channelOf?.(chunk) ?? 0;
  const indices = new Map<number, number>();
  const connections: Connection[] = [];
  const connectionOf = (chunk: number, src: number, dst: number, channel = channelOf(chunk)): number => {
    const key = (channel * nVertices + src) * nVertices + dst;
    if (!indices.has(key)) indices.set(key, connections.push({ src, dst, channel, chunks: 0, steps: [] }) - 1);
    return indices.get(key)!;
  };
  visitRouted(schedule, (chunk, src, dst, channel, count, step) => {
    const connection = connections[connectionOf(chunk, src, dst, channel)];
    connection.chunks += count;
    addStep(connection.steps, step);
  });

  const route = createRouter(network);
  const routed = connections.map((one) => ({ ...one, links: route(one.src, one.dst) }));
  const moved = isByChannels
    ? pathsOnPlanes(network, routed)
    : balancedPaths(network, routed, (paths, on) => winsTrial(withMoved(schedule, paths, connectionOf), on));
  return moved ? withMoved(schedule, moved, connectionOf) : schedule;
}

/** `moved`: by connection, its new path. */
function withMoved(
  schedule: Schedule,
  moved: readonly (Int32Array | undefined)[],
  connectionOf: (chunk: number, src: number, dst: number, channel?: number) => number,
): Schedule {
  const { symmetry: _, ...rest } = schedule;
  const start = Array.from(schedule.paths?.start ?? [0]);
  const links = Array.from(schedule.paths?.links ?? []);
  const pathOf = moved.map((path) => (path ? start.push(links.push(...path)) - 2 : -1));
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

export function hasChannels(schedule: Schedule): boolean {
  const channels = new Set<number>();
  visitRouted(schedule, (chunk, _src, _dst, channel) => channels.add(channel ?? schedule.channelOf?.(chunk) ?? 0));
  return channels.size > 1;
}

/** Visits the transfers that have no path. */
function visitRouted(
  schedule: Schedule,
  visit: (chunk: number, src: number, dst: number, channel: number | undefined, count: number, step: number) => void,
): void {
  let step = 0;
  const send: TransferSink['copy'] = (chunk, src, dst, count = 1, path = -1, _after, channel) => {
    if (path < 0) visit(chunk, src, dst, channel, count, step);
  };
  for (; step < schedule.nSteps; step++) schedule.emit(step, { reduce: send, copy: send });
}
