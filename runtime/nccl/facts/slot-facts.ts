/** What a log says about slots of PCIe: in the output of `lspci`, and in the topology that NCCL prints for `GRAPH`. */
import type { Fact, LogFacts } from '../../api/cause.ts';
import { allInfo, firstLine, type LogLine } from './log-line.ts';

/** GB/s as NCCL counts them: 12 for sixteen lanes of the third generation. The line of a port follows its NIC. */
const LINK = /^\+ (?:PCI|NET)\[([\d.]+)\] - (GPU|NIC|NET)\//;
const NARROW = 6;
/** NCCL counts 12 GB/s for the slot that a NIC of 100 Gbps needs. */
const ENOUGH = 0.9;

export function slotFacts(lines: readonly LogLine[]): Pick<LogFacts, 'narrowSlot' | 'slowGpuSlot' | 'slowCardSlot'> {
  const links = allInfo(lines, LINK, ([, rate, to]) => ({ rate: Number(rate), to }));
  const gpus = links.filter(({ value }) => value.to === 'GPU');
  const most = gpus.reduce((rate, { value }) => Math.max(rate, value.rate), 0);
  const isBelowPort = ({ value: { rate, to } }: (typeof links)[number], i: number): boolean =>
    to === 'NIC' && links[i + 1]?.value.to === 'NET' && rate < ENOUGH * links[i + 1].value.rate;
  const shown = (link?: Fact<unknown>): Fact<true> | undefined => link && { value: true, said: link.said };
  return {
    // Idle GPUs lower the speed of their slots, and keep the lanes.
    narrowSlot: firstLine(lines, /LnkSta:.*Width x\d+ \(downgraded\)/),
    slowGpuSlot: shown(gpus.find(({ value: { rate } }) => rate <= NARROW || rate < most)),
    slowCardSlot: shown(links.find(isBelowPort)),
  };
}
