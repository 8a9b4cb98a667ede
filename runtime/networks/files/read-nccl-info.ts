/**
 * Reads the machines that NCCL prints with `NCCL_DEBUG=INFO NCCL_DEBUG_SUBSYS=INIT,GRAPH`: processors, PCIe switches, GPUs and NICs, with the
 * bandwidths that NCCL expects. Several hosts are joined by one switch, to which their NICs lead. PCIe is omitted if NVLinks connect
 * all GPUs of a single host.
 */
import { FileError } from '../../base/files/file-error.ts';
import { bothWays, type Graph, type GraphLink } from './graph.ts';
import { type GraphFormat, isText } from './graph-format.ts';
import { inNaturalOrder } from './natural-order.ts';
import { type DeviceCable, type NcclSystem, systemsIn } from './nccl-systems.ts';
import { type Cable, withoutBridges } from './without-bridges.ts';

export const NCCL_INFO: GraphFormat = {
  name: 'the log of NCCL',
  source: 'a run with `NCCL_DEBUG=INFO NCCL_DEBUG_SUBSYS=INIT,GRAPH`',
  becomes: 'a rank per GPU, with the speeds that NCCL expects; one switch joins the NICs of several hosts',
  example: 'fromFile("./nccl.log")',
  sample: `a:1:2 [0] NCCL INFO === System : maxBw 24.0 totalBw 24.0 ===
a:1:2 [0] NCCL INFO CPU/0 (1/2/-1)
a:1:2 [0] NCCL INFO + PCI[24.0] - GPU/1000 (0)
a:1:2 [0] NCCL INFO + PCI[24.0] - GPU/2000 (1)
a:1:2 [0] NCCL INFO ==========================================`,
  takes: ['latency'],
  matches: (content) => isText(content) && content.text.includes('=== System : maxBw'),
  read: ({ text }) => readNcclInfo(text),
};

/** The switch between hosts. */
const NETWORK = 'network';

/** @throws FileError */
export function readNcclInfo(text: string): Graph {
  const hosts = widestOfHosts(systemsIn(text));
  const gpus = hosts.flatMap(({ host, devices }) =>
    [...devices].flatMap(([id, { type, rank }]) =>
      type === 'GPU' ? [{ key: `${host} ${id}`, host, rank, bus: busOf(id) }] : [],
    ),
  );
  if (gpus.length === 0) throw new FileError(hosts[0]?.line ?? 1, 'expected a GPU in the machine, found none');
  // Hosts that ran alone each have a rank 0.
  const areNumbered = new Set(gpus.map(({ rank }) => rank)).size === gpus.length;
  gpus.sort((a, b) => (areNumbered ? (a.rank ?? 0) - (b.rank ?? 0) : inNaturalOrder(a.host, b.host) || a.bus - b.bus));

  const ranks = new Set(gpus.map(({ key }) => key));
  const mayBeBridge = (device: string): boolean =>
    !ranks.has(device) && device !== NETWORK && !/ NVS\/\S+$/.test(device);
  const ofHosts = hosts.map((host) => cablesOf(host, hosts.length > 1));
  const cables = withoutBridges(
    ofHosts.flatMap(({ used }) => used),
    mayBeBridge,
  );
  const omitted = withoutBridges(
    ofHosts.flatMap(({ omitted = [] }) => omitted),
    mayBeBridge,
  );
  const names = [...new Set([...ranks, ...cables.flatMap(({ a, b }) => [a, b])])];
  const allNames = [...new Set([...names, ...omitted.flatMap(({ a, b }) => [a, b])])];
  const vertices = new Map(allNames.map((name, vertex) => [name, vertex]));
  const linksOf = ({ a, b, bandwidth, line }: Cable): GraphLink[] => {
    const [from = 0, to = 0] = [vertices.get(a), vertices.get(b)];
    return bothWays({ from, to, bandwidth, latency: undefined, line });
  };
  const omittedPcie = { nSwitches: allNames.length - names.length, links: omitted.flatMap(linksOf) };
  const size = gpus.length / hosts.length;
  const areBlocks =
    hosts.length > 1 && Number.isInteger(size) && gpus.every(({ host }, i) => host === gpus[i - (i % size)]?.host);
  return {
    nRanks: gpus.length,
    nSwitches: names.length - gpus.length,
    links: cables.flatMap(linksOf),
    ...(omitted.length > 0 && { omittedPcie }),
    hostOfRank: gpus.map((gpu) => hosts.findIndex(({ host }) => host === gpu.host)),
    ...(areBlocks && { ranksPerNode: size }),
    ...(!areBlocks && vertices.has(NETWORK) && { switchBetweenHosts: vertices.get(NETWORK) }),
    notes: missingHosts(text, gpus.length),
  };
}

/** People often save the output of one rank alone. */
function missingHosts(text: string, nRanks: number): readonly string[] {
  const nAll = Array.from(text.matchAll(/\bnranks (\d+)\b/g), ([, count]) => Number(count)).reduce(
    (a, b) => Math.max(a, b),
    0,
  );
  if (nAll <= nRanks) return [];
  return [
    `the log names ${nAll} ranks but describes the hosts of only ${nRanks}, so the network has only those; save the output of every host`,
  ];
}

/** The number on the PCIe bus, in hexadecimal. */
const busOf = (id: string): number => Number.parseInt(id.split(/[-/]/).at(-1) ?? '', 16);

/** For each host, the machine with most GPUs, because later communicators can have a part of them. */
function widestOfHosts(systems: readonly NcclSystem[]): readonly NcclSystem[] {
  const nGpus = ({ devices }: NcclSystem): number => [...devices.values()].filter(({ type }) => type === 'GPU').length;
  const hosts = new Map<string, NcclSystem>();
  for (const system of systems) {
    const known = hosts.get(system.host);
    if (!known || nGpus(system) > nGpus(known)) hosts.set(system.host, system);
  }
  return [...hosts.values()];
}

/** NVLinks first, because messages take the first of several equally short paths. */
function cablesOf(
  { host, devices, cables, line: start }: NcclSystem,
  isOneOfMany: boolean,
): { readonly used: readonly Cable[]; readonly omitted?: readonly Cable[] } {
  const gpus = [...devices].flatMap(([id, { type }]) => (type === 'GPU' ? [`${host} ${id}`] : []));
  // Both GPUs of a pair, and both processors, list the cable between them.
  const isFirst = ({ a, b, type }: DeviceCable, i: number): boolean =>
    !cables.slice(0, i).some((one) => one.type === type && one.a === b && one.b === a);
  const own = cables.filter(isFirst).map((cable) => ({ ...cable, a: `${host} ${cable.a}`, b: `${host} ${cable.b}` }));
  const nvlinks = own.filter(({ type }) => type === 'NVL');
  const others = own.filter(({ type }) => type !== 'NVL');
  if (!isOneOfMany)
    return areJoined(gpus, nvlinks) ? { used: nvlinks, omitted: others } : { used: [...nvlinks, ...others] };
  const nics = own.filter(({ type }) => type === 'NET');
  if (nics.length > 0)
    return { used: [...nvlinks, ...others, ...nics.map((nic) => ({ ...nic, a: nic.b, b: NETWORK }))] };
  throw new FileError(start, `expected a NIC of the host \`${host}\`, found none`);
}

function areJoined(ranks: readonly string[], cables: readonly Cable[]): boolean {
  const reached = new Set(ranks.slice(0, 1));
  for (const one of reached) {
    for (const { a, b } of cables) {
      if (a === one) reached.add(b);
      if (b === one) reached.add(a);
    }
  }
  return ranks.every((rank) => reached.has(rank));
}
