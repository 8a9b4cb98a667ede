/**
 * Recognizes symmetric schedules in which all ranks send to direct neighbors over equal links, such as a ring along a Hamiltonian cycle. The links
 * in use then have the symmetry of the schedule, even if the network does not.
 */
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { translated } from '../../networks/build/torus-steps.ts';
import { createRouter } from '../../networks/routing/routing.ts';
import { readSteps } from './read-steps.ts';

/**
 * Per position to which position 0 sends: the links of this orbit, by the position of their source. `undefined` unless the symmetry lists its
 * `ranks`, and each orbit consists of single links of the same speed.
 */
export function neighborOrbits(network: Network, schedule: Schedule): ReadonlyMap<number, Int32Array> | undefined {
  const { symmetry, paths, nSteps, nSwitches = 0 } = schedule;
  if (!symmetry?.ranks || paths || nSwitches > 0 || network.interfaces > 0) return undefined;
  const { ranks, dims } = symmetry;
  const destinations = new Set<number>();
  let waitsForOthers = false;
  readSteps({ emit: (step, out) => symmetry.emitAtZero(step, out) }, 0, nSteps, {
    take: ({ length, src, dst, after }) => {
      for (let i = 0; i < length; i++) {
        if (src[i] === 0) destinations.add(dst[i]);
        waitsForOthers ||= after[i] >= 0;
      }
    },
  });
  if (waitsForOthers) return undefined;
  const { bandwidth, latency } = network;
  const route = createRouter(network);
  const orbits = new Map<number, Int32Array>();
  for (const dst of destinations) {
    const links = new Int32Array(ranks.length);
    for (let place = 0; place < ranks.length; place++) {
      const path = route(ranks[place], ranks[translated(dst, place, dims)]);
      if (path.length !== 1) return undefined;
      links[place] = path[0];
      if (bandwidth[path[0]] !== bandwidth[links[0]] || latency[path[0]] !== latency[links[0]]) return undefined;
    }
    orbits.set(dst, links);
  }
  return orbits;
}
