/**
 * The speeds by which the shape of a network is recognized, so that nearly the same network has the same nodes, rings
 * and routes. Messages still take the time of the real speeds.
 */
import type { Network } from '../../api/network.ts';

/** Bandwidths and latencies that differ by less count as equal. */
const NEARLY_EQUAL = 1.04;

export type Speeds = Pick<Network, 'bandwidth' | 'latency'>;

/** Each link has the most common of the values that are nearly its own. `undefined` if nothing changes. */
export function nominalSpeeds(network: Speeds, tolerance = NEARLY_EQUAL): Speeds | undefined {
  const [bandwidth, latency] = [nominal(network.bandwidth, tolerance), nominal(network.latency, tolerance)];
  return bandwidth === network.bandwidth && latency === network.latency ? undefined : { bandwidth, latency };
}

function nominal(values: Float64Array, tolerance: number): Float64Array {
  const counts = countsOf(values);
  const ascending = [...counts.keys()].sort((a, b) => a - b);
  const placeOf = new Map(ascending.map((value, place) => [value, place]));
  const rounded = new Map<number, number>();
  for (const common of ascending.toSorted((a, b) => counts.get(b)! - counts.get(a)! || b - a)) {
    if (rounded.has(common)) continue;
    rounded.set(common, common);
    for (const way of [1, -1]) {
      for (let place = placeOf.get(common)! + way; place >= 0 && place < ascending.length; place += way) {
        const value = ascending[place];
        if (rounded.has(value) || Math.max(value, common) > tolerance * Math.min(value, common)) break;
        rounded.set(value, common);
      }
    }
  }
  return ascending.every((value) => rounded.get(value) === value) ? values : values.map((value) => rounded.get(value)!);
}

export const haveSameSpeeds = (a: Speeds, b: Speeds): boolean =>
  a.bandwidth.every((own, link) => own === b.bandwidth[link] && a.latency[link] === b.latency[link]);

export function countsOf(values: Float64Array): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

/** The upper median of the values of `links`. */
export const medianOf = (values: Float64Array, links: readonly number[]): number =>
  Float64Array.from(links, (link) => values[link]).sort()[links.length >> 1];

const planned = new WeakMap<Network, Network>();

/** The network for which algorithms plan. */
export function asRated(network: Network): Network {
  if (!network.rated) return network;
  const { rated, ratedLatency = network.latency, ...links } = network;
  if (!planned.has(network)) planned.set(network, { ...links, bandwidth: rated, latency: ratedLatency });
  return planned.get(network)!;
}
