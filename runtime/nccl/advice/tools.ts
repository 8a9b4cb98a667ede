/**
 * The tools and names of the maker of the GPUs, for advice. Each is from the manual of its tool, or from the
 * troubleshooting guide of NCCL.
 */
import type { LogFacts } from '../../api/cause.ts';

export interface VendorTools {
  /** The links between the GPUs of a node. */
  readonly link: string;
  /**
   * Commands in backticks that show: the paths between GPUs, the state of their links and of their PCIe slots, direct
   * copies, errors of memory.
   */
  readonly topology: string;
  readonly links: string;
  readonly slots: string;
  readonly peers: string;
  readonly memory: string;
  /** The variable that chooses GPUs. */
  readonly visible: string;
  /** How to see whether NICs can reach the memory of the GPUs. */
  readonly peerMemory: string;
  /** The option of `ib_write_bw` for the memory of the first GPU. */
  readonly gpuMemory: string;
}

const NVIDIA: VendorTools = {
  link: 'NVLink',
  topology: '`nvidia-smi topo -m`',
  links: '`nvidia-smi nvlink -s`',
  slots: '`nvidia-smi --query-gpu=pcie.link.width.current,pcie.link.gen.current --format=csv` during a run',
  peers: '`nvidia-smi topo -p2p p`',
  memory: '`nvidia-smi -q -d ECC`',
  visible: 'CUDA_VISIBLE_DEVICES',
  peerMemory:
    'load the module with `sudo modprobe nvidia-peermem` on every node, unless the open driver provides DMA-BUF',
  gpuMemory: '--use_cuda=0',
};

const AMD: VendorTools = {
  link: 'xGMI',
  topology: '`rocm-smi --showtopo`',
  links: '`amd-smi xgmi`',
  slots: '`amd-smi metric --pcie`',
  peers: '`amd-smi topology --access`',
  memory: '`amd-smi metric --ecc`',
  visible: 'HIP_VISIBLE_DEVICES',
  peerMemory: "install the NIC vendor's RDMA driver, which provides the peer memory support that `amdgpu` needs",
  gpuMemory: '--use_rocm=0',
};

const INTEL: VendorTools = {
  link: 'RoCE between Gaudis',
  topology: '`hl-smi topo -c -N`',
  links: '`hl-smi -n link -i ADDRESS` for each PCI address that `hl-smi` lists',
  slots: '`hl-smi -q`',
  peers: '`hl-smi -q`',
  memory: '`hl-smi -q`',
  visible: 'HABANA_VISIBLE_MODULES',
  peerMemory: 'use Gaudi Direct in Libfabric',
  gpuMemory: '--use_hl=ADDRESS',
};

export const vendorTools = ({ vendor }: LogFacts): VendorTools =>
  vendor === 'amd' ? AMD : vendor === 'intel' ? INTEL : NVIDIA;

/** The command in backticks that lists the NICs of a host. */
export const nicsCommand = ({ network }: LogFacts): string =>
  network?.value === 'efa' ? '`fi_info -p efa`' : network?.value === 'throughHost' ? '`ip -br address`' : '`ibstat`';

/** A virtual machine needs ACS, so its NICs must translate addresses themselves. */
export function accessControlAdvice({ isVirtual }: LogFacts): string {
  const inVirtual =
    'ACS must stay on: ask your provider to enable ATS on the NICs, with host ACS settings that allow it';
  if (isVirtual) return `in a virtual machine ${inVirtual}`;
  return (
    '`sudo lspci -vvv | grep ACSCtl` shows `SrcValid+` where ACS is on; ' +
    `disable ACS and the IOMMU (VT-d) in the BIOS. In a virtual machine ${inVirtual}`
  );
}

/** For variables that `mpirun` does not pass on. */
export const passingAdvice = (names: readonly string[]): { readonly title: string; readonly test: string } => ({
  title: `only the first host gets ${names.map((name) => `\`${name}\``).join(' and ')}, so the ranks have different settings`,
  test: `add \`${names.map((name) => `-x ${name}`).join(' ')}\` to the options of \`mpirun\``,
});
