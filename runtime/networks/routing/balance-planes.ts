/**
 * The planes of a job without channels. The routes of a network assume that all its ranks send to each other at once over
 * equal planes. Otherwise, the messages that a rank sends in one step take the useful planes in turn, as channels do.
 */
import type { Network } from '../../api/network.ts';
import { arranged, inverse } from '../arrange/arrange.ts';
import { portsOfPlanes } from '../arrange/find-planes.ts';
import { medianOf } from '../arrange/nominal-speeds.ts';
import { createPlaneSearch, planesOf, splitAtRanks, withoutSlowPaths } from './planes.ts';
import { portFor } from './turn-path.ts';

/** The messages from one rank to another. */
export interface SteppedPath {
  readonly links: ArrayLike<number>;
  /** Of all its messages. */
  readonly chunks: number;
  /** The steps in which it sends, as pairs of a first step and the step after the last. */
  readonly steps: readonly number[];
}

/** Extends `SteppedPath.steps` by a step that is not before its last one. */
export function addStep(steps: number[], step: number): void {
  if (steps.length > 0 && steps[steps.length - 1] >= step) steps[steps.length - 1] = step + 1;
  else steps.push(step, step + 1);
}

type Links = readonly number[];

/** By step: the index of each path that sends in it, with its chunks. */
type Steps = readonly (readonly { readonly path: number; readonly chunks: number }[])[];

const ALMOST = 1 - 1e-9;

export function hasUnequalPlanes(network: Network): boolean {
  const { planeOf, siblings } = planesOf(network);
  const portsOf = portsOfPlanes(network, planeOf);
  const speedOf = (plane: number): number => medianOf(network.bandwidth, portsOf.get(plane) ?? []);
  return [...siblings].some(([plane, [first]]) => speedOf(plane) !== speedOf(first));
}

/** Whether a simulation on `network` is faster with `moved` than with the given paths; `undefined` if it would take too long. */
export type PlaneTrial = (moved: readonly Int32Array[], network: Network) => boolean | undefined;

/** Other links for each path; `undefined` unless they relieve the busiest ports, and make large messages faster. */
export function balancedPaths(
  written: Network,
  paths: readonly SteppedPath[],
  winsTrial: PlaneTrial,
): readonly Int32Array[] | undefined {
  const { network, links: inFile } = arranged(written);
  const { shape, from, to } = network;
  const numberOf = inFile && inverse(inFile);
  const given = paths.map(({ links }) => Array.from(links, (link) => numberOf?.[link] ?? link));
  const steps = stepsOf(paths);
  const speeds = plannedSpeeds(network);
  const moved = pathsInTurn(network, speeds, given, steps);
  const ofPorts = speeds.map((speed, link) => (Math.min(from[link], to[link]) < shape.nRanks ? speed : Infinity));
  if (timeOf(moved, steps, ofPorts) >= ALMOST * timeOf(given, steps, ofPorts)) return undefined;
  const found = moved.map((links) => Int32Array.from(links, (link) => inFile?.[link] ?? link));
  // Steps can overlap, as in pipelined trees, so only the total load bounds the time of the given paths.
  const allAtOnce = [paths.map(({ chunks }, path) => ({ path, chunks }))];
  const bandwidth = speeds.map((_, link) => speeds[numberOf?.[link] ?? link]);
  const isFaster =
    winsTrial(found, { ...written, bandwidth }) ??
    timeOf(moved, steps, speeds) < ALMOST * timeOf(given, allAtOnce, speeds);
  return isFaster ? found : undefined;
}

function stepsOf(paths: readonly SteppedPath[]): Steps {
  const byStep: Steps[number][number][][] = [];
  for (const [path, { steps, chunks }] of paths.entries()) {
    const own: number[] = [];
    for (let i = 0; i < steps.length; i += 2) for (let step = steps[i]; step < steps[i + 1]; step++) own.push(step);
    const message = { path, chunks: chunks / own.length };
    for (const step of own) {
      byStep[step] ??= [];
      byStep[step].push(message);
    }
  }
  return byStep.filter(Boolean);
}

/** The rated speeds, which hide single slow cables, but with the real differences between whole planes. */
function plannedSpeeds(network: Network): Float64Array {
  const { bandwidth, rated = bandwidth } = network;
  const { planeOf, siblings } = planesOf(network);
  const speeds = rated.slice();
  for (const [plane, ports] of portsOfPlanes(network, planeOf)) {
    if (!siblings.has(plane)) continue;
    const usual = medianOf(rated, ports);
    const real = medianOf(bandwidth, ports);
    for (const link of ports) if (rated[link] === usual) speeds[link] = real;
  }
  return speeds;
}

function pathsInTurn(network: Network, speeds: Float64Array, paths: readonly Links[], steps: Steps): readonly Links[] {
  const { shape, from, to } = network;
  const { planeOf, siblings } = planesOf(network);
  const legsOfPaths = paths.map((path) =>
    splitAtRanks(network, path).map((links) => {
      const src = from[links[0]];
      const dst = to[links[links.length - 1]];
      return {
        links,
        src,
        dst,
        planes: Math.max(src, dst) < shape.nRanks ? siblings.get(planeOf[to[links[0]]]) : undefined,
      };
    }),
  );
  const movable = legsOfPaths.map((legs) => legs.filter(({ planes }) => planes));
  const ranks = [...new Set(movable.flat().flatMap(({ src, dst }) => [src, dst]))].sort((a, b) => a - b);
  const placeOf = new Map(ranks.map((rank, place) => [rank, place]));
  let nSimultaneous = 1;
  for (const messages of steps) {
    const nSent = new Int32Array(shape.nRanks);
    const nReceived = new Int32Array(shape.nRanks);
    for (const { path } of messages) {
      for (const { src, dst } of movable[path]) nSimultaneous = Math.max(nSimultaneous, ++nSent[src], ++nReceived[dst]);
    }
  }
  // A plane with a higher latency would slow down small messages.
  const latencyOf = (links: Links): number => links.reduce((sum, link) => sum + network.latency[link], 0);
  const maxLatency = movable.flat().reduce((most, { links }) => Math.max(most, latencyOf(links)), 0);
  const pathIn = createPlaneSearch(network, planeOf);
  return legsOfPaths.map((legs) =>
    legs.flatMap(({ links, src, dst, planes }) => {
      if (!planes) return links;
      const shortest = planes
        .map((plane) => pathIn(plane, src, dst, 0))
        .filter((path) => path.length === links.length && latencyOf(path) <= maxLatency);
      const usable = withoutSlowPaths(speeds, shortest, nSimultaneous);
      return usable[portFor(placeOf.get(src)!, placeOf.get(dst)!, usable.length)] ?? links;
    }),
  );
}

/** s per B of a chunk, if each step lasts as long as its busiest link. */
function timeOf(paths: readonly Links[], steps: Steps, speeds: Float64Array): number {
  const busy = new Float64Array(speeds.length);
  let total = 0;
  for (const messages of steps) {
    let longest = 0;
    for (const { path, chunks } of messages) {
      for (const link of paths[path]) {
        busy[link] += chunks / speeds[link];
        longest = Math.max(longest, busy[link]);
      }
    }
    busy.fill(0);
    total += longest;
  }
  return total;
}
