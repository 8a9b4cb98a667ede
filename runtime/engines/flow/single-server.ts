/**
 * The times of the flow engine for one server on a switch: all clients send to it, and then it sends to all. Only the
 * server's cable is shared, so the max-min fair rates follow from one pass over the clients, slowest first.
 */
import type { EngineRun } from '../../api/engine.ts';
import type { Network } from '../../api/network.ts';
import type { WrittenSchedule } from '../../api/schedule.ts';

interface Client {
  /** B/s, of its own link. */
  readonly limit: number;
  /** s, when its first byte arrives. */
  readonly latency: number;
  remaining: number;
  rate: number;
}

/** `undefined` for any other schedule or network. */
export function simulateSingleServer(network: Network, written: WrittenSchedule, size: number): EngineRun | undefined {
  const { bandwidth, latency, interfaces } = network;
  const { nTransfers, step, src, dst } = written.transfers;
  const half = nTransfers / 2;
  if (written.nChunks !== 1 || interfaces > 0 || size === 0 || half < 1 || src[half] !== dst[0]) return undefined;
  const linkBusy = new Float64Array(bandwidth.length);
  let time = 0;
  for (const phase of [0, 1]) {
    const shared = written.pathOf(phase * half)[1 - phase];
    const clients: Client[] = [];
    for (let t = phase * half; t < (phase + 1) * half; t++) {
      const path = written.pathOf(t);
      const own = path[phase];
      if (step[t] !== phase || path.length !== 2 || path[1 - phase] !== shared || linkBusy[own] > 0) return undefined;
      for (const link of path) linkBusy[link] += size / bandwidth[link];
      clients.push({ limit: bandwidth[own], latency: latency[own] + latency[shared], remaining: size, rate: 0 });
    }
    time += lastArrival(clients, bandwidth[shared]);
  }
  return { time, linkBusy };
}

function lastArrival(clients: Client[], capacity: number): number {
  const waiting = clients.sort((a, b) => b.latency - a.latency);
  const active: Client[] = [];
  let now = 0;
  while (waiting.length + active.length > 0) {
    let span = Math.max(0, (waiting.at(-1)?.latency ?? Infinity) - now);
    let finishing = -1;
    let unused = capacity;
    for (let i = 0; i < active.length; i++) {
      const client = active[i];
      client.rate = Math.min(client.limit, unused / (active.length - i));
      unused -= client.rate;
      if (client.remaining >= span * client.rate) continue;
      span = Math.max(0, client.remaining / client.rate);
      finishing = i;
    }
    for (const client of active) client.remaining -= span * client.rate;
    now += span;
    if (finishing >= 0) active.splice(finishing, 1);
    else {
      const next = waiting.pop() as Client;
      active.splice(active.findLastIndex(({ limit }) => limit <= next.limit) + 1, 0, next);
    }
  }
  return now;
}
