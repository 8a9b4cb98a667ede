/** Shape and links of fat-trees. */
import type { Network, NetworkShape } from '../../api/network.ts';
import { addCable } from '../build/cable.ts';
import { buildNetwork } from '../build/network-builder.ts';
import { reductionShape } from '../build/switch-params.ts';
import type { TrunkedLinks } from './trunked-links.ts';

export interface FatTree {
  readonly arity: number;
  readonly levels: number;
  readonly oversubscription: number;
  readonly inNetworkReduction: boolean;
}

const cablesUp = ({ arity, oversubscription }: FatTree) => Math.floor(arity / oversubscription);

/** A closed form that returns `Infinity` for absurd sizes. */
export function fatTreeShape(form: FatTree): NetworkShape {
  const { arity, levels } = form;
  const nUp = cablesUp(form);
  const nRanks = arity ** levels;
  const nTrunks = arity * nUp * sumOfProducts(arity, nUp, levels - 1);
  return {
    nRanks,
    nSwitches: sumOfProducts(arity, nUp, levels),
    nLinks: 2 * (nRanks + nTrunks),
    spread: 'source',
    groups: { size: arity },
    diameter: arity > 1 ? 2 * levels : 0,
    ...reductionShape(form.inNetworkReduction),
  };
}

/** `a^(n-1) + a^(n-2) b + ... + b^(n-1)` without a loop, because there may be a billion terms. */
function sumOfProducts(a: number, b: number, n: number): number {
  if (a === b || !Number.isFinite(a ** n)) return n * a ** (n - 1);
  return (a ** n - b ** n) / (a - b);
}

export function buildFatTree(form: FatTree, { bandwidth, latency, trunkLatency, interfaces }: TrunkedLinks): Network {
  const { arity, levels } = form;
  const shape = fatTreeShape(form);
  const nUp = cablesUp(form);
  return buildNetwork(shape, interfaces, (link) => {
    for (let rank = 0; rank < shape.nRanks; rank++) {
      addCable(link, rank, shape.nRanks + Math.floor(rank / arity), bandwidth, latency, 'host');
    }
    let lowerStart = shape.nRanks;
    // A switch of level l is numbered by its subtree (base `arity`), then by the path to it from below: l digits in base `nUp`.
    for (let level = 0, nWays = 1; level + 1 < levels; level++, nWays *= nUp) {
      const nLower = arity ** (levels - 1 - level) * nWays;
      const upperStart = lowerStart + nLower;
      for (let lower = 0; lower < nLower; lower++) {
        const subtree = Math.floor(lower / (nWays * arity));
        for (let digit = 0; digit < nUp; digit++) {
          const upper = (subtree * nUp + digit) * nWays + (lower % nWays);
          addCable(link, lowerStart + lower, upperStart + upper, bandwidth, trunkLatency, 'fabric');
        }
      }
      lowerStart = upperStart;
    }
  });
}
