/** Lists what was read in a log, in words, so that a user sees what an answer rests on. */
import type { LogFacts } from '../../api/cause.ts';
import { codeInMarkdown } from '../../base/text/markdown-text.ts';

/** Longer lines are cut. */
const LONGEST = 170;

/** A line of a log as code in a sentence. */
export function quoted(line: string): string {
  const text = line.replace(/\s+/g, ' ');
  return codeInMarkdown(text.length > LONGEST ? `${text.slice(0, LONGEST)} ...` : text);
}

/** B/s as `400 Gbps`. */
export const inGbps = (rate: number): string => `${Number(((8 * rate) / 1e9).toPrecision(4))} Gbps`;

const NETWORKS = {
  rdma: 'RDMA between nodes',
  efa: 'Libfabric between nodes',
  throughHost: 'TCPX between nodes',
  socket: 'TCP between nodes',
};
/** These say where the log goes, and not how the run went. */
const UNTELLING = /^NCCL_(?:DEBUG|VERSION|HOME|\w*DUMP_FILE)/;

/** `hasNodes`: whether the network matters; NCCL also lists NICs in a run on one host. */
export function describeFacts(facts: LogFacts, hasNodes: boolean): readonly string[] {
  const { gpu, inside, gpuPath, hostsJoined, switchSums, isVirtual, settings } = facts;
  const variables = Object.entries(settings).flatMap(([name, { said }]) => (UNTELLING.test(name) ? [] : quoted(said)));
  return [
    gpu && !facts.gpuMention && `the GPUs are ${quoted(gpu)}`,
    ...(hasNodes ? aboutNetwork(facts) : []),
    inside && (inside.value === 'peerToPeer' ? 'P2P between GPUs' : 'copies between GPUs go through the host'),
    gpuPath && `the longest path between GPUs is ${quoted(gpuPath.value)}`,
    hostsJoined?.value && 'NVLink between hosts',
    switchSums && (switchSums.value ? 'in-network reduction (NVLS)' : 'no in-network reduction (NVLS)'),
    isVirtual && 'a virtual machine',
    variables.length > 0 && variables.join(', '),
  ].flatMap((text) => text || []);
}

function aboutNetwork({
  network,
  linkLayer,
  cards: nics,
  cardSpeed: nicSpeed,
  oddCard: oddNic,
  noRdma,
  gpuDirect,
}: LogFacts) {
  const counted = nics ? `NCCL uses ${nics.value} NIC${nics.value === 1 ? '' : 's'} per node` : 'NICs';
  return [
    noRdma && 'NCCL found no RDMA NIC',
    network && (network.value === 'rdma' && linkLayer ? `${linkLayer.value} between nodes` : NETWORKS[network.value]),
    (nics || nicSpeed) && `${counted}${nicSpeed ? ` at ${inGbps(nicSpeed.value)}` : ''}`,
    oddNic && `the NIC ${quoted(oddNic.value)} differs from the others`,
    gpuDirect && (gpuDirect.value ? 'GPUDirect RDMA' : 'no GPUDirect RDMA'),
  ];
}
