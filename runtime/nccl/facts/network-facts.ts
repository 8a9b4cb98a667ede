/**
 * What `NCCL_DEBUG=INFO` says about the network between nodes: the NICs and their speeds, the transport, and GPUDirect
 * RDMA.
 */
import type { Fact, LogFacts } from '../../api/cause.ts';
import { allInfo, firstLine, type LogLine } from './log-line.ts';

const USING = /^NET\/IB\w*\s*:\s*Using\b([^;]*)/;
const LISTED = /\[(\d+)\]\s*=?\{?\s*([\w+.-]+)(?::\d+)?\/(IB|RoCE)/g;
/** In Mb/s. Merged devices repeat the speeds of their ports. */
const SPEED = /^NET\/IB\w*\s*: ?\[\d+\] ([\w.-]+):.*?\bspeed=(\d+)/;
const VIRTUAL_SPEED = /^NET\/IB\w*\s*: Made virtual device \[\d+\] name=([\w.-]+) speed=(\d+) ndevs=1\b/;
/** In Gb/s, in the output of `ibstat` and `ibstatus`. */
const PORT_RATE = /^\s*[Rr]ate:\s+(\d+)(?: Gb\/sec.*)?\s*$/;
const PROVIDER = /^NET\/OFI Selected provider is (\w+)/i;
const NETWORK = /^Using network (.+)$/;
const CHANNEL = /^(?:Channel|Ring) [\d/]+ ?:.*\bvia NET\/(.+?)\/(\d+)(\S*)/;
const NO_RDMA = /^NET\/IB\w*\s*: No device found|Failed to open libibverbs/;
const NO_PROVIDER =
  /NET\/OFI (?:No eligible providers|Could ?n.t find any optimal provider|Only EFA provider|.* initialization failed)/;

type NetworkFacts = Pick<
  LogFacts,
  | 'cards'
  | 'mostCards'
  | 'cardSpeed'
  | 'oddCard'
  | 'usedCards'
  | 'network'
  | 'linkLayer'
  | 'noRdma'
  | 'socketChannel'
  | 'gpuDirect'
  | 'partlyDirect'
>;

/** The variable that turns off NCCL's own RDMA transport, if one is set. */
export function rdmaOffBy({
  settings: { NCCL_IB_DISABLE: disabled, NCCL_NET: net },
}: LogFacts): Fact<string> | undefined {
  if (disabled && disabled.value !== '0') return disabled;
  return /socket/i.test(net?.value ?? '') ? net : undefined;
}

/** `perHost`: GPUs of a host, if that is known. */
export function networkFacts(lines: readonly LogLine[], perHost: number | undefined): NetworkFacts {
  const network = networkIn(lines);
  const noRdma = firstLine(lines, NO_PROVIDER) ?? allInfo(lines, NO_RDMA, () => true as const)[0];
  const direct = { gpuDirect: gpuDirectIn(lines), partlyDirect: partlyDirectIn(lines) };
  if (network && network.value !== 'rdma') {
    // NICs that NCCL has found and does not use say nothing about this network.
    const [socketChannel] = allInfo(lines, / via NET\/Socket/, () => true as const);
    return network.value === 'socket' ? { network, noRdma, socketChannel } : { network, ...direct };
  }
  return { network, ...nicsIn(lines), usedCards: usedNicsIn(lines, perHost), ...direct };
}

/** Channels tell what is used, also where the line that names the network is cut off. One node on sockets slows all. */
function networkIn(lines: readonly LogLine[]): LogFacts['network'] {
  // Libfabric runs on EFA, on Slingshot and on TCP.
  const providers = allInfo(lines, PROVIDER, ([, name]) => networkNamed(name));
  const named = [
    ...allInfo(lines, NETWORK, ([, name]) => networkNamed(name)),
    ...allInfo(lines, CHANNEL, ([, name]) => networkNamed(name)),
  ].map((one) => (one.value === 'efa' ? (providers[0] ?? one) : one));
  if (named.length > 0) return named.find(({ value }) => value === 'socket') ?? named[0];
  const plugin = firstLine(lines, /^\s*(?:export |-x )?NCCL_(?:FASTRAK|GPUDIRECTTCPX)_\w+=|^(?!.*NCCL ).*\bTCPXO?\b/);
  return [
    ...providers,
    ...(plugin ? [{ ...plugin, value: 'throughHost' as const }] : []),
    ...allInfo(lines, /^NET\/Socket\s*: Using/, () => 'socket' as const),
    ...allInfo(lines, /^NET\/IB\w*\s*: Using \[\d|^P2P plugin IBext/, () => 'rdma' as const),
  ][0];
}

function networkNamed(name: string): NonNullable<LogFacts['network']>['value'] {
  if (/libfabric|\befa|\bofi/i.test(name)) return 'efa';
  if (/fastrak|tcpx/i.test(name)) return 'throughHost';
  return /socket|^tcp|^udp/i.test(name) ? 'socket' : 'rdma';
}

function nicsIn(lines: readonly LogLine[]): NetworkFacts {
  const lists = allInfo(lines, USING, ([, list]) =>
    Array.from(list.matchAll(LISTED), ([, , name, layer]) => ({ name, layer })),
  ).filter(({ value }) => value.length > 0);
  const fewest = lists.length > 0 ? lists.reduce((a, b) => (b.value.length < a.value.length ? b : a)) : undefined;
  const isListed = (name: string): boolean => !fewest || fewest.value.some((nic) => nic.name.includes(name));
  const most = lists.find(({ value }) => value.length > (fewest?.value.length ?? 0));
  const speeds = [SPEED, VIRTUAL_SPEED]
    .flatMap((form) => allInfo(lines, form, ([, name, speed]) => ({ name, speed: (Number(speed) * 1e6) / 8 })))
    .filter(({ value }) => value.speed > 0 && isListed(value.name));
  const speed = mostCommon(speeds.map(({ value }) => value.speed).sort((a, b) => b - a));
  const usual = speeds.find(({ value }) => value.speed === speed);
  const slower = speeds.filter(({ value }) => speed !== undefined && value.speed < speed);
  // Among equally many NICs of each kind, the one that a channel uses decides.
  const [used] = allInfo(lines, CHANNEL, ([, , nic]) => fewest?.value[Number(nic)]);
  const voting = fewest?.value.toSorted((a, b) => Number(b === used?.value) - Number(a === used?.value)) ?? [];
  const layer = mostCommon(voting.map((nic) => nic.layer));
  // A bond among single ports is usually the NIC for storage.
  const kindOf = (nic: { readonly name: string; readonly layer: string }): string =>
    `${nic.layer} ${nic.name.includes('bond')}`;
  const kind = mostCommon(voting.map(kindOf));
  const other = fewest?.value.find((nic) => kindOf(nic) !== kind);
  const like = fewest?.value.filter((nic) => kindOf(nic) === kind) ?? [];
  const odd: Fact<string> | undefined = slower[0]
    ? { value: slower[0].value.name, said: slower[0].said }
    : fewest && other && { value: other.name, said: fewest.said };
  return {
    cards: fewest && { value: like.length, said: fewest.said },
    mostCards: most && { value: most.value.length, said: most.said },
    cardSpeed: usual ? { value: usual.value.speed, said: usual.said } : portRateIn(lines),
    oddCard: odd,
    linkLayer: fewest && { value: layer === 'IB' ? 'InfiniBand' : 'RoCE', said: fewest.said },
  };
}

/** Of the fastest port: others are for storage, or down. */
function portRateIn(lines: readonly LogLine[]): Fact<number> | undefined {
  const rates = lines.flatMap(({ text }) => {
    const rate = Number(PORT_RATE.exec(text)?.[1]);
    return rate > 0 ? [{ value: (rate * 1e9) / 8, said: text.trim() }] : [];
  });
  return rates.sort((a, b) => b.value - a.value)[0];
}

/** The first of several that are equally common. */
function mostCommon<T>(values: readonly T[]): T | undefined {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** An excerpt has few channels, so that it says nothing about NICs that are missing in it. */
function usedNicsIn(lines: readonly LogLine[], perHost: number | undefined): Fact<number> | undefined {
  const all = allInfo(lines, CHANNEL, ({ 2: nic, input }, host) => ({ nic, host, id: /\d+/.exec(input)?.[0] }));
  const own = all.filter(({ value }) => value.host === all[0].value.host);
  if (perHost === undefined || new Set(own.map(({ value }) => value.id)).size < perHost) return undefined;
  return { value: new Set(own.map(({ value }) => value.nic)).size, said: own[own.length - 1].said };
}

/**
 * NCCL receives through the host on GPUs before Ampere, and for some ranks that have no NIC nearby: one direct channel
 * counts.
 */
function gpuDirectIn(lines: readonly LogLine[]): Fact<boolean> | undefined {
  const enabledFor = (device: string): readonly Fact<boolean>[] =>
    allInfo(lines, new RegExp(`GPU Direct RDMA (Enabled|Disabled) for ${device}`), ([, state]) => state === 'Enabled');
  // A NIC that is able to may still be too far from the GPU. `GDR 1` is also printed by ranks that use no NIC.
  const said = [
    allInfo(lines, CHANNEL, ({ input }) => input.includes('GDRDMA')),
    enabledFor('GPU'),
    allInfo(lines, /^Connected all rings, use ring PXN \d GDR 0/, () => false),
    enabledFor('HCA'),
  ].find((facts) => facts.length > 0);
  return said?.find(({ value }) => value) ?? said?.[0];
}

/** Only channels that receive tell: without NVLink, NCCL sends through the host by default. */
function partlyDirectIn(lines: readonly LogLine[]): Fact<true> | undefined {
  const receiving = allInfo(lines, CHANNEL, () => true as const).filter(({ said }) => said.includes('[receive]'));
  const indirect = receiving.filter(({ said }) => !said.includes('GDRDMA'));
  return indirect.length < receiving.length ? indirect[0] : undefined;
}
