/**
 * The networks that nodes may have, as far as a log leaves their NICs open. What it states holds before what is usual.
 */

import type { LogFacts } from '../../api/cause.ts';
import { inWords } from '../../nccl/diagnosis/words.ts';
import { inGbps, quoted } from '../../nccl/facts/describe-facts.ts';
import { isSpark } from '../../nccl/facts/gpu-facts.ts';

export interface UsualNetwork {
  /** B/s per GPU. */
  readonly nic: number;
  /** NICs of a host. */
  readonly nNics?: number;
  /** What was guessed; absent if the log states it all. */
  readonly holds?: string;
  /** Whether it is one of many that are equally likely. */
  readonly isAny?: true;
}

/** B/s of common NICs, from 400 down to 1 Gbps. */
const SPEEDS = [400, 200, 100, 50, 25, 10, 1].map((gbps) => (gbps * 1e9) / 8);
/** GPUs of a whole host, each of which uses only the NICs next to it. */
const WHOLE_HOST = 8;

/** The most likely first. `usual`: B/s per GPU of the usual machine; absent if these GPUs have none. */
export function usualNetworks(facts: LogFacts, perHost: number, usual: number | undefined): readonly UsualNetwork[] {
  const { cards: nics, cardSpeed: nicSpeed, network } = facts;
  const each = (nic: number, speed = nic): UsualNetwork => {
    const count = (nic * perHost) / speed;
    const have = Number.isInteger(count)
      ? `${inWords(count)} NIC${count === 1 ? '' : 's'} at ${inGbps(speed)}`
      : `a network of ${inGbps(nic * perHost)}`;
    return { nic, nNics: Math.ceil(count), holds: `each host has ${have}` };
  };
  // The port of a DGX Spark is fed by two links of PCIe, each of which appears as a NIC.
  if (isSpark(facts)) return [each(SPEEDS[1], SPEEDS[2])];
  if (facts.describedCards && !nicSpeed) {
    const { value, said } = facts.describedCards;
    // A GPU fills one NIC.
    const own = each(Math.min(1, value.count / perHost) * value.speed, value.speed);
    return [{ ...own, holds: `${own.holds}, because the log says ${quoted(said)}` }];
  }
  const perGpu = nics && Math.min(nics.value / perHost, Math.max(1, Math.floor(nics.value / WHOLE_HOST)));
  if (usual === undefined) {
    if (perGpu && nicSpeed) return [{ nic: perGpu * nicSpeed.value, nNics: nics.value }];
    const counts = perGpu
      ? [perGpu]
      : nicSpeed
        ? [1, 2, 4, 8].flatMap((n) => (n <= perHost ? n / perHost : []))
        : [1 / perHost];
    const speeds = nicSpeed ? [nicSpeed.value] : network?.value === 'rdma' ? SPEEDS.slice(0, -2) : SPEEDS;
    const any = counts.flatMap((count) => speeds.map((speed) => each(count * speed, speed)));
    return [...(perGpu || nicSpeed || perHost === 1 ? [] : [each(SPEEDS[0])]), ...any].map((one) => ({
      ...one,
      isAny: true,
    }));
  }
  // Instances with A100 on AWS have 400 Gbps, and those with H100 on Google Cloud 800 with TCPX or 1600 with TCPXO.
  if ((network ? network.value === 'efa' : facts.isOnAws) && /A100/.test(facts.gpu ?? '') && perHost === WHOLE_HOST)
    return [each(usual / 4, usual / 2)];
  if (network?.value === 'throughHost')
    return [...(/TCPXO|FasTrak/i.test(network.said) ? [each(usual / 2)] : []), each(usual / 4, usual / 2)];
  const share = Math.max(1, perGpu ?? 1);
  const speeds = nicSpeed ? [nicSpeed.value] : usual < SPEEDS[2] ? [SPEEDS[2]] : [usual / share, usual / share / 2];
  if (perGpu === undefined) {
    const counts = usual < SPEEDS[2] ? [1 / 2, 1 / 4, 1 / 8] : nicSpeed ? [1, 1 / 2] : [1];
    const known = counts.flatMap((count) => speeds.map((speed) => each(Math.max(count, 1 / perHost) * speed, speed)));
    // Clouds and small clusters have a quarter.
    return usual < SPEEDS[2] || perHost < 4 ? known : [...known, each(speeds[0] / 4, speeds[speeds.length - 1])];
  }
  const stated = speeds.map((speed) =>
    nicSpeed ? { nic: perGpu * speed, nNics: perGpu * perHost } : each(perGpu * speed, speed),
  );
  if (perGpu >= 1 / 2 || usual < SPEEDS[2]) return stated;
  // Few NICs are a fault, or all that the machine has. One NIC that the user has chosen is a fault.
  const isChosen = nics?.value === 1 && /^=?\w+\d(?::\d)?$/.test(facts.settings.NCCL_IB_HCA?.value ?? '');
  const few = [...new Set([...speeds, ...(nicSpeed ? [] : [SPEEDS[2]])])].map((speed) => each(perGpu * speed, speed));
  return [each(speeds[0]), ...(isChosen ? [] : few)];
}
