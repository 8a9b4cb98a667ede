/** The metrics of the network, for experiments that read them. They are not stored with the results of points. */
import type { Catalog } from '../api/descriptor.ts';
import { HARDWARE_METRICS } from '../api/metrics.ts';
import type { Network } from '../api/network.ts';
import type { Experiment } from '../api/plan.ts';
import type { RunSpec } from '../api/run.ts';
import { fabricOf, withAllSwitches } from '../networks/routing/fabric-of.ts';
import type { PointResult } from './point-result.ts';
import { prepareKind } from './prepare.ts';

type Hardware = Partial<Record<(typeof HARDWARE_METRICS)[number]['name'], number>>;

export function withHardware(
  { metrics }: Experiment,
  catalog: Catalog,
  spec: RunSpec,
  result: PointResult,
): PointResult {
  const isRead = metrics.some(({ name }) => HARDWARE_METRICS.some((metric) => metric.name === name));
  const topology = isRead && spec.topology ? prepareKind(catalog, 'topology', spec.topology) : undefined;
  if (!result.ok || !topology?.ok) return result;
  const { descriptor, values } = withAllSwitches(fabricOf(topology.value).cables);
  const { nSwitches, nLinks, oneWay, diameter } = descriptor.shape(values);
  const hardware: Hardware = { switches: nSwitches, cables: oneWay ? cablesIn(descriptor.build(values)) : nLinks / 2 };
  if (metrics.some(({ name }) => name === 'diameter'))
    hardware.diameter = diameter ?? diameterOf(descriptor.build(values));
  return { ...result, metrics: { ...hardware, ...result.metrics } };
}

/** A link without a reverse link is a cable of its own. */
function cablesIn({ from, to }: { readonly from: Int32Array; readonly to: Int32Array }): number {
  const unpaired = new Map<string, number>();
  let nCables = 0;
  from.forEach((tail, link) => {
    const [own, reverse] = [`${tail} ${to[link]}`, `${to[link]} ${tail}`];
    const nReverse = unpaired.get(reverse) ?? 0;
    if (nReverse > 0) unpaired.set(reverse, nReverse - 1);
    else unpaired.set(own, (unpaired.get(own) ?? 0) + 1);
    nCables += Number(nReverse === 0);
  });
  return nCables;
}

/** By a breadth-first search from every rank. */
function diameterOf({ shape: { nRanks, nSwitches }, outStart, outLinks, to }: Network): number {
  const hops = new Int32Array(nRanks + nSwitches);
  const queue = new Int32Array(hops.length);
  let diameter = 0;
  for (let source = 0; source < nRanks; source++) {
    hops.fill(-1);
    hops[source] = 0;
    queue[0] = source;
    for (let first = 0, end = 1; first < end; first++) {
      const vertex = queue[first];
      if (vertex < nRanks) diameter = Math.max(diameter, hops[vertex]);
      for (let i = outStart[vertex]; i < outStart[vertex + 1]; i++) {
        const next = to[outLinks[i]];
        if (hops[next] >= 0) continue;
        hops[next] = hops[vertex] + 1;
        queue[end++] = next;
      }
    }
  }
  return diameter;
}
