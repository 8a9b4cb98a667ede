/** Shape and links of dragonflies. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { addCable } from '../build/cable.ts';
import { buildNetwork } from '../build/network-builder.ts';
import type { TrunkedLinks } from './trunked-links.ts';

export interface Dragonfly {
  readonly ranksPerRouter: number;
  readonly routersPerGroup: number;
  readonly globalCables: number;
  readonly groups: number;
}

function groupsOf({ routersPerGroup, globalCables, groups }: Dragonfly): number {
  return groups === 0 ? routersPerGroup * globalCables + 1 : groups;
}

function cablesPerPair(form: Dragonfly): number {
  const g = groupsOf(form);
  return g > 1 ? Math.floor((form.routersPerGroup * form.globalCables) / (g - 1)) : 0;
}

export function dragonflyShape(form: Dragonfly): NetworkShape {
  const { ranksPerRouter: p, routersPerGroup: a } = form;
  const g = groupsOf(form);
  const nRanks = p * a * g;
  const nLinks = 2 * nRanks + g * a * (a - 1) + g * (g - 1) * cablesPerPair(form);
  return { nRanks, nSwitches: a * g, nLinks, spread: 'sourceDirect', groups: { size: p * a } };
}

/** `trunkLatency` is the latency between groups. */
export function buildDragonfly(
  form: Dragonfly,
  { bandwidth, latency, trunkLatency, interfaces }: TrunkedLinks,
): Network {
  const { ranksPerRouter: p, routersPerGroup: a, globalCables: h } = form;
  const shape = dragonflyShape(form);
  const g = groupsOf(form);
  const routerAt = (group: number, index: number) => shape.nRanks + group * a + index;
  const network = buildNetwork(shape, interfaces, (link) => {
    for (let rank = 0; rank < shape.nRanks; rank++) {
      addCable(link, rank, shape.nRanks + Math.floor(rank / p), bandwidth, latency, 'host');
    }
    for (let group = 0; group < g; group++) {
      for (let router = 0; router < a; router++) {
        for (let peer = 0; peer < a; peer++) {
          if (peer !== router) link(routerAt(group, router), routerAt(group, peer), bandwidth, latency, 'local');
        }
      }
    }
    const nPorts = cablesPerPair(form) * (g - 1);
    for (let group = 0; group < g; group++) {
      for (let port = 0; port < nPorts; port++) {
        const round = Math.floor(port / (g - 1));
        const places = (port % (g - 1)) + 1;
        // The port at the other end of the cable. The distances between the groups in both directions add up to g.
        const portBack = round * (g - 1) + g - places - 1;
        const from = routerAt(group, Math.floor(port / h));
        const to = routerAt((group + places) % g, Math.floor(portBack / h));
        link(from, to, bandwidth, trunkLatency, 'global');
      }
    }
  });
  return { ...network, order: 'regular' };
}
