/**
 * The network of the reference clock: a star, a tree with two leaves of three workers, or a ring, without latency.
 * Times are in ms and sizes in MB; a healthy link carries 1 MB per ms.
 */

export type Message = readonly [from: number, to: number];

/** The cable of a worker, or from 6 on the uplink of a leaf, keeps this fraction of its speed: always, or for a time. */
export interface Slowdown {
  readonly cable: number;
  readonly speed: number;
  readonly during?: readonly [after: number, until: number];
}

export interface Cables {
  readonly network: 'switch' | 'tree' | 'ring';
  readonly slowdowns: readonly Slowdown[];
}

/** A message of a collective, which starts when those in `after` have arrived. */
export interface Flow {
  readonly message: Message;
  readonly size: number;
  readonly after: readonly Flow[];
}

export const EPSILON = 1e-7;

export function referenceNetwork({ network, slowdowns }: Cables, n: number) {
  function linksOf([from, to]: Message): string[] {
    if (network === 'ring') {
      const next = (from + ((to - from + n) % n < n / 2 ? 1 : n - 1)) % n;
      return from === to ? [] : [`${from} to ${next}`, ...linksOf([next, to])];
    }
    const uplinkOf = (worker: number): number => 6 + Math.floor(worker / 3);
    const crosses = network === 'tree' && uplinkOf(from) !== uplinkOf(to);
    return [`up ${from}`, ...(crosses ? [`up ${uplinkOf(from)}`, `down ${uplinkOf(to)}`] : []), `down ${to}`];
  }

  /** Worker 0.5 is a machine beside worker 0, with a copy of its cable that has no faults. */
  function speedOf(link: string, time: number): number {
    const cable = Number(link.split(' ')[1]);
    const applies = ({ cable: slow, during }: Slowdown): boolean =>
      during ? slow === cable && during[0] <= time + EPSILON && time + EPSILON < during[1] : slow === Math.floor(cable);
    return slowdowns.filter(applies).reduce((speed, one) => speed * one.speed, 1);
  }

  const nextChange = (time: number): number =>
    Math.min(...slowdowns.flatMap(({ during = [] }) => during).filter((at) => at > time + EPSILON));

  /** The duration of something that would take `timeAt(t)` if the network stayed as it is at t. */
  function integrate(start: number, timeAt: (time: number) => number, left = 1): number {
    const span = nextChange(start) - start;
    const whole = timeAt(start);
    return left * whole <= span + EPSILON ? left * whole : span + integrate(start + span, timeAt, left - span / whole);
  }

  /** Max-min fair rates, by progressive filling. */
  function ratesOf(flows: readonly Flow[], capacityOf: (link: string) => number): Map<Flow, number> {
    const rates = new Map<Flow, number>();
    const users = new Map<string, Flow[]>();
    const on = (link: string) => users.get(link) ?? [];
    for (const flow of flows) for (const link of linksOf(flow.message)) users.set(link, [...on(link), flow]);
    const shareOf = (link: string): number =>
      on(link).reduce((free, flow) => free - (rates.get(flow) ?? 0), capacityOf(link)) /
      on(link).filter((flow) => !rates.has(flow)).length;
    while (rates.size < flows.length) {
      const links = [...users.keys()].filter((link) => on(link).some((flow) => !rates.has(flow)));
      const shares = links.map(shareOf);
      const least = Math.min(...shares);
      for (const link of links.filter((_, k) => shares[k] === least)) {
        for (const flow of on(link)) if (!rates.has(flow)) rates.set(flow, least);
      }
    }
    return rates;
  }

  /** `users`: among how many groups a link is divided. With `isFrozen`, the network stays as it is at the start. */
  function flowTime(flows: readonly Flow[], start: number, users: (link: string) => number, isFrozen = false): number {
    const left = new Map(flows.map((flow) => [flow, flow.size]));
    let time = start;
    while (left.size > 0 && time < Infinity) {
      const active = [...left.keys()].filter(({ after }) => after.every((other) => !left.has(other)));
      const rates = ratesOf(active, (link) => speedOf(link, isFrozen ? start : time) / users(link));
      const ends = active.map((flow) => left.get(flow)! / rates.get(flow)!);
      const span = Math.min(...ends, isFrozen ? Infinity : nextChange(time) - time);
      for (const flow of active) {
        left.set(flow, left.get(flow)! - span * rates.get(flow)!);
        if (left.get(flow)! < EPSILON) left.delete(flow);
      }
      time += span;
    }
    return time - start;
  }

  return { linksOf, speedOf, nextChange, integrate, ratesOf, flowTime };
}

/** The first rank is the server. */
export function serverFlows([server, ...clients]: readonly number[], up: number, back: number): Flow[] {
  const pushes = clients.map((client): Flow => ({ message: [client, server], size: up, after: [] }));
  return [...pushes, ...clients.map((client): Flow => ({ message: [server, client], size: back, after: pushes }))];
}

/** A rank sends once it has sent and received its messages of the previous round. */
export function ringFlows(ranks: readonly number[], size: number, isGather: boolean): Flow[] {
  const n = ranks.length;
  const flows: Flow[] = [];
  for (let round = 0; round < (isGather ? 1 : 2) * (n - 1); round++) {
    const previous = flows.slice(-n);
    for (const [k, rank] of ranks.entries()) {
      const after = round > 0 ? [previous[k], previous.at(k - 1)!] : [];
      flows.push({ message: [rank, ranks[(k + 1) % n]], size: isGather ? size : size / n, after });
    }
  }
  return flows;
}
