/** Turns the PCIe that the graph of a server omits into the fallback paths of its network. */
import type { FallbackLink, FallbackPaths } from '../../api/network.ts';
import type { Graph } from './graph.ts';
import { ASSUMED_PCIE_BANDWIDTH } from './pcie.ts';

/** `undefined` if every two GPUs have a direct link or share an NVSwitch, because then no job needs PCIe. */
export function usablePcie({ nRanks, nSwitches, links, omittedPcie }: Graph): Graph['omittedPcie'] {
  const switched = new Set(links.filter(({ to }) => to >= nRanks).map(({ from }) => from));
  const isFullMesh = nSwitches === 0 && links.length === nRanks * (nRanks - 1);
  return isFullMesh || (nSwitches === 1 && switched.size === nRanks) ? undefined : omittedPcie;
}

/** `given` has the arguments of the call, with a bandwidth of 0 if it has none. */
export function pcieFallback(
  graph: Graph,
  given: Pick<FallbackLink, 'bandwidth' | 'latency'>,
): FallbackPaths | undefined {
  const pcie = usablePcie(graph);
  if (!pcie) return undefined;
  const links = pcie.links.map(
    ({ from, to, bandwidth = given.bandwidth, latency = given.latency }): FallbackLink => ({
      from,
      to,
      bandwidth: bandwidth || ASSUMED_PCIE_BANDWIDTH,
      latency,
      ...(bandwidth === 0 && { isAssumed: true }),
    }),
  );
  return { kind: 'pcie', nSwitches: pcie.nSwitches, links };
}
