/** The network of a placed job that uses PCIe or the spines between rails, with its routes. */

import type { Network, NetworkShape } from '../../api/network.ts';
import { type Arranged, inverse } from '../../networks/arrange/arrange.ts';
import { isAssumedLink } from '../../networks/arrange/fallback-paths.ts';
import { jobSubnetwork } from '../../networks/arrange/job-subnetwork.ts';
import { PCIE_ASSUMED } from '../../networks/files/pcie.ts';
import { fallbackRouter } from '../../networks/routing/fallback-router.ts';

/** `placed` is a result of `withFallbackPaths`, and `kept` lists the vertices of the job. */
export function fallbackJob(
  placed: Network,
  kept: readonly number[],
): Arranged & { readonly notes: readonly string[] } {
  const { network, vertices, links } = jobSubnetwork(placed, kept);
  const inJob = inverse(links);
  const isOwnLink = (link: number): boolean => inJob[link] < network.from.length;
  const flowsOf = fallbackRouter(placed, isOwnLink);
  const inheritedRoute: Network['inheritedRoute'] = (src, dst) => {
    const flows = flowsOf(vertices[src], vertices[dst], 0);
    return flows && Int32Array.from(flows[0].links, (link) => inJob[link]);
  };
  const { partialNodes } = network.shape;
  const shape: NetworkShape = {
    ...network.shape,
    ...(partialNodes?.railOf && { partialNodes: { ...partialNodes, areRailsConnected: true, usesOwnNics: true } }),
  };
  const hasAssumedLink = links.some((link) => isOwnLink(link) && isAssumedLink(placed, link));
  return {
    network: { ...network, shape, inheritedRoute },
    vertices,
    links,
    notes: hasAssumedLink ? [PCIE_ASSUMED] : [],
  };
}
