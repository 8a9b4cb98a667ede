/**
 * The usual machine of a GPU by the name that logs print for it, as a line of the language: `NVIDIA H100 80GB HBM3` is
 * `h100(nodes: 2)`. Machines that are kinds have these names in their descriptors. The table has the GPUs without such
 * a kind.
 */
import type { Catalog, TopologyDescriptor } from '../../../api/descriptor.ts';
import { FASTEST_HOST } from '../../../nccl/index.ts';

export interface UsualMachine {
  /** `nic`: B/s of the network per GPU; the usual one if absent. */
  readonly topology: (nodes: number, gpus: number, nic?: number) => string;
  /** The most GPUs that its own links join. */
  readonly most: number;
  /** B/s of the NVLink bridge that a pair of these cards can have. */
  readonly bridge?: number;
}

/** B/s; machines on PCIe have no usual network, so that this one is only a start. */
const SOME_NIC = 25e9;
const REDUCES = ', inNetworkReduction: true';

const gbps = (nic: number): string => `${Number(((8 * nic) / 1e9).toPrecision(6))} Gbps`;
const perSecond = (rate: number): string => `${Number((rate / 1e9).toPrecision(4))} GB/s`;

/** GPUs at a switch, each with `rate` B/s. */
export const switchedNodes = (rate: number, usualNic = SOME_NIC, more = ''): UsualMachine => ({
  most: 16,
  topology: (nodes, gpus, nic = usualNic) =>
    nodes === 1
      ? `switched(${gpus}, bandwidth: ${perSecond(rate)}${rate < FASTEST_HOST ? ', oneServer: true' : ''}${more})`
      : `superpod(${nodes}, gpus: ${gpus}, bandwidth: ${perSecond(rate)}, networkBandwidth: ${gbps(nic)}${more})`,
});

/** A cable of `rate` B/s between every two GPUs of a node. */
export const meshNodes = (rate: number, usualNic = SOME_NIC): UsualMachine => ({
  most: 8,
  topology: (nodes, gpus, nic = usualNic) =>
    nodes === 1
      ? `fullyConnected(${gpus}, bandwidth: ${perSecond(rate)})`
      : switchedNodes(rate * Math.max(1, gpus - 1), nic).topology(nodes, gpus),
});

/** With 16 lanes. */
const [PCIE_3, PCIE_4, PCIE_5] = [15.75e9, 31.5e9, 63e9].map((rate) => switchedNodes(rate));

/** The first that fits holds. */
const OTHERS: readonly (readonly [RegExp, UsualMachine])[] = [
  [/\bB300\b/, switchedNodes(900e9, 100e9, REDUCES)],
  [/\bGB10\b/, PCIE_4],
  [/\bGH200\b/, { ...meshNodes(150e9), most: 4 }],
  [/\bH200 NVL/i, { ...PCIE_5, bridge: 450e9 }],
  [/\bH[18]00 (?:PCIe|NVL)/i, { ...PCIE_5, bridge: 300e9 }],
  [/\bH20\b/, switchedNodes(450e9, 25e9, REDUCES)],
  [/\bL20[XYZ]\b/, switchedNodes(200e9, 50e9)],
  [/\bA[18]00\b.*PCI/i, { ...PCIE_4, bridge: 300e9 }],
  [/\bA800\b/, switchedNodes(200e9, 25e9)],
  [/\b[PV]100S?\b.*PCI/i, PCIE_3],
  [/\bP100\b/, switchedNodes(80e9, 6.25e9)],
  [/\bV100\b/, switchedNodes(150e9, 6.25e9)],
  [/\bRTX (?:50[5-9]0|PRO)/i, PCIE_5],
  [/\b(?:RTX 3090|A40|A[56]000|A4500)\b/i, { ...PCIE_4, bridge: 56e9 }],
  [/\b(?:A30|MI(?:100|210))\b/i, { ...PCIE_4, bridge: 100e9 }],
  [/\b(?:T4|P40|P4|K80|M60|GTX|TITAN|Quadro|RTX 20\d0)\b/i, PCIE_3],
  [/\b(?:RTX|GeForce|L4|L40S?|L20|A[1-3]0G?|A[24]000|A16|A2|MI[56]0|Radeon)\b/i, PCIE_4],
  [/\bMI35[05]X?\b/i, meshNodes(76.8e9, 50e9)],
  [/\bMI308X\b/i, meshNodes(64e9, 50e9)],
  [/\bHL-225|\bGaudi ?2/i, meshNodes(37.5e9, 37.5e9)],
];

function ofKind({ name, params }: TopologyDescriptor): UsualMachine {
  const most = Number(params.gpus.default);
  return {
    most,
    topology: (nodes, gpus, nic) => {
      const isUsual = nic === undefined || nodes === 1 || nic === params.networkBandwidth.default;
      return (
        `${name}(nodes: ` +
        `${nodes}${gpus === most ? '' : `, gpus: ${gpus}`}${isUsual ? '' : `, networkBandwidth: ${gbps(nic)}`})`
      );
    },
  };
}

/** `undefined` if the name is unknown. Plugins come last in the catalog, and first here. */
export function usualMachineOf(gpu: string, { kinds }: Catalog): UsualMachine | undefined {
  const kind = kinds.findLast(
    (one): one is TopologyDescriptor =>
      one.category === 'topology' && (one.gpuNames ?? []).some((form) => new RegExp(form, 'i').test(gpu)),
  );
  return kind ? ofKind(kind) : OTHERS.find(([names]) => names.test(gpu))?.[1];
}
