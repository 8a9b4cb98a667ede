/**
 * The times of the flow engine without events, for schedules in which no two paths share a link, such as a ring on one
 * switch. Each path then sends its messages one after the other, at the speed of its slowest link.
 */
import type { EngineRun } from '../../api/engine.ts';
import type { Network } from '../../api/network.ts';
import type { WrittenSchedule } from '../../api/schedule.ts';

interface PrivatePaths {
  readonly paths: readonly Int32Array[];
  /** By transfer: the index of its path. */
  readonly indices: Int32Array;
}

/** Networks that differ only in speeds share their schedules. */
const known = new WeakMap<WrittenSchedule, PrivatePaths | undefined>();

/** `undefined` if messages could meet on a link or overtake each other. */
export function simulatePrivatePaths(network: Network, written: WrittenSchedule, size: number): EngineRun | undefined {
  if (!known.has(written)) known.set(written, findPrivatePaths(network, written));
  const found = known.get(written);
  if (!found || network.interfaces > 0) return undefined;
  const { paths, indices } = found;
  const { bandwidth, latency } = network;
  const { count, nTransfers } = written.transfers;
  const { successorStart, successors } = written.waits;
  const chunkSize = size / written.nChunks;
  const delays = Float64Array.from(paths, (path) => path.reduce((sum, link) => sum + latency[link], 0));
  const rates = Float64Array.from(paths, (path) =>
    path.reduce((rate, link) => Math.min(rate, bandwidth[link]), Infinity),
  );
  /** By path: when its last message was ready, when that has left, and its bytes so far. */
  const lastReady = new Float64Array(paths.length);
  const free = new Float64Array(paths.length);
  const sent = new Float64Array(paths.length);
  const ready = new Float64Array(nTransfers);
  let time = 0;
  for (let t = 0; t < nTransfers; t++) {
    const path = indices[t];
    if (ready[t] < lastReady[path]) return undefined;
    lastReady[path] = ready[t];
    sent[path] += count[t] * chunkSize;
    free[path] = Math.max(free[path], ready[t]) + (count[t] * chunkSize) / rates[path];
    const arrival = free[path] + delays[path];
    if (arrival > time) time = arrival;
    for (let i = successorStart[t]; i < successorStart[t + 1]; i++) {
      const next = successors[i];
      if (next <= t || next >= nTransfers) return undefined;
      if (arrival > ready[next]) ready[next] = arrival;
    }
  }
  const linkBusy = new Float64Array(bandwidth.length);
  for (const [index, path] of paths.entries()) for (const link of path) linkBusy[link] = sent[index] / bandwidth[link];
  return { time, linkBusy };
}

function findPrivatePaths({ from }: Network, { transfers, pathOf }: WrittenSchedule): PrivatePaths | undefined {
  const paths: Int32Array[] = [];
  const lastSteps: number[] = [];
  const owners = new Int32Array(from.length).fill(-1);
  const indices = new Int32Array(transfers.nTransfers);
  for (let t = 0; t < indices.length; t++) {
    const path = pathOf(t);
    let owner = owners[path[0]];
    if (path.length === 0 || path.some((link) => owners[link] !== owner)) return undefined;
    if (owner < 0) {
      owner = paths.push(path) - 1;
      for (const link of path) owners[link] = owner;
    }
    if (paths[owner].length !== path.length || lastSteps[owner] === transfers.step[t]) return undefined;
    lastSteps[owner] = transfers.step[t];
    indices[t] = owner;
  }
  return { paths, indices };
}
