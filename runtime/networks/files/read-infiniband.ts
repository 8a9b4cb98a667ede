/**
 * Reads the networks that `ibnetdiscover` and `iblinkinfo` print, and the net files of ibsim. A channel adapter is a rank. Ranks are in the
 * order of their descriptions, which begin with the host, so that the adapters of a host are neighbours. Equal paths are joined, because the
 * subnet manager spreads messages over them.
 */
import { FileError } from '../../base/files/file-error.ts';
import { bothWays, type Graph, type GraphLink } from './graph.ts';
import { type GraphFormat, isText } from './graph-format.ts';
import { mergeable } from './merge/merge-graph.ts';
import { inNaturalOrder } from './natural-order.ts';

export const INFINIBAND: GraphFormat = {
  name: 'the output of `ibnetdiscover`',
  source: 'the InfiniBand tools, also `iblinkinfo`',
  becomes: 'a rank per adapter',
  example: 'fromFile("./fabric.txt", latency: 500 ns)',
  sample: 'Switch 8 "S-1"\n[1] "H-1"[1]\n\nCa 1 "H-1"\n[1] "S-1"[1]',
  takes: ['latency'],
  matches: (content) => isText(content) && isInfiniband(content.text),
  read: ({ text }) => readInfiniband(text),
};

/** Names of the speeds, Gbps on the wire per lane as in `iblinkinfo`, and Gbps of data per lane, without the overhead of the line code. */
const SPEEDS = [
  ['SDR', 2.5, 2],
  ['DDR', 5, 4],
  ['QDR', 10, 8],
  ['FDR10', 10.3125, 10],
  ['FDR', 14.0625, (14.0625 * 64) / 66],
  ['EDR', 25.78125, 25],
  ['HDR', 53.125, 50],
  ['NDR', 106.25, 100],
  ['XDR', 212.5, 200],
] as const;

interface Device {
  readonly id: string;
  readonly isAdapter: boolean;
  /** Such as `node01 mlx5_0`. */
  readonly name: string;
}

interface Cable {
  readonly from: string;
  readonly fromPort: string;
  readonly to: string;
  readonly toPort: string;
  /** B/s; `undefined` in net files. */
  readonly bandwidth: number | undefined;
  readonly line: number;
}

/** `Switch 41 "S-b8cef6030000aaaa" # "leaf01" enhanced port 0 lid 3 lmc 0` */
const DEVICE = /^(Switch|Ca|Hca|Rt)\s+\d+\s+"([^"]+)"\s*(?:#\s*"(.*)")?/i;
/** `[1](c42a103000a1b2c) "S-b8cef6030000aaaa"[2] # ... 4xHDR` */
const PORT = /^\[(\d+)\](?:\[ext \d+\])?(?:\([\da-f]+\))?\s+"([^"]+)"\s*\[(\d+)\](?:.*\s(\d+)x(\w+))?/i;

/** `Switch: 0xb8cef6030000aaaa leaf01:`, or `CA: node01 mlx5_0:` */
const LISTED = /^(Switch|CA|RT): (?:(0x[\da-f]+) )?(.*?):?$/;
/** `3 1[ ] ==( 4X 53.125 Gbps Active/ LinkUp)==> 5 1[ ] "node01 mlx5_0" ( )` */
const LINK = /^(?:0x[\da-f]+\s+)?\d+\s+(\d+)\[[^\]]*\]\s*==\((.*?)\)==>\s*\d*\s*(\d*)\[[^\]]*\]\s*"(.*)"/;
const RATE = /(\d+)X\s+([\d.]+) Gbps/;

/** The parts of switches that add up data (SHARP) appear as adapters. */
const IN_SWITCH = /aggregation node/i;

export const isInfiniband = (text: string): boolean =>
  /^(Switch|Ca|Hca)[ \t]+\d+[ \t]+"[^"]+"/im.test(text) || hasLinkInfo(text);

const hasLinkInfo = (text: string): boolean => /\)==>/.test(text);

/** @throws FileError */
export function readInfiniband(text: string): Graph {
  const { devices, cables } = hasLinkInfo(text) ? linkInfoIn(text) : discoveredIn(text);
  const left = devices.filter(({ name }) => !IN_SWITCH.test(name));
  const ranks = left
    .filter(({ isAdapter }) => isAdapter)
    .sort((a, b) => inNaturalOrder(a.name, b.name) || inNaturalOrder(a.id, b.id));
  const switches = left.filter(({ isAdapter }) => !isAdapter);
  const vertices = new Map([...ranks, ...switches].map(({ id }, vertex) => [id, vertex]));
  const passed = new Set(devices.filter((device) => !left.includes(device)).map(({ id }) => id));
  const seen = new Set<string>();
  /** Devices that records name but that have none themselves, with the line of the first cable to each. */
  const unknown = new Map<string, number>();
  const links = cables.flatMap((cable): GraphLink[] => {
    const { from, fromPort, to, toPort, bandwidth, line } = cable;
    const ends = [`${from} ${fromPort}`, `${to} ${toPort}`].sort().join('\n');
    if (passed.has(from) || passed.has(to) || seen.has(ends)) return [];
    seen.add(ends);
    const [a, b] = [vertices.get(from), vertices.get(to)];
    if (a !== undefined && b !== undefined) {
      return a === b ? [] : bothWays({ from: a, to: b, bandwidth, latency: undefined, line });
    }
    if (!unknown.has(to)) unknown.set(to, line);
    return [];
  });
  const ranksPerNode = adaptersPerHost(ranks);
  const notes = [...(ranks.length === 1 ? [ALONE] : []), ...(unknown.size > 0 ? [leftOut(unknown)] : [])];
  return mergeable({
    nRanks: ranks.length,
    nSwitches: switches.length,
    names: [...ranks, ...switches].map(({ name }) => name),
    links,
    ...(ranksPerNode && { ranksPerNode }),
    ...(notes.length > 0 && { notes }),
  });
}

const ALONE =
  'the file lists one adapter, so nothing is sent and every time is 0 s; `ibnetdiscover` without options lists the whole network';

/** People delete the records of storage and management hosts; a cut file lacks some too. */
function leftOut(unknown: ReadonlyMap<string, number>): string {
  const [[name, line]] = unknown;
  const others = unknown.size > 1 ? `, and ${unknown.size - 1} more` : '';
  return `the cable on line ${line} leads to \`${name}\`, which the file does not list and which is ignored${others}`;
}

interface Fabric {
  readonly devices: readonly Device[];
  readonly cables: readonly Cable[];
}

function discoveredIn(text: string): Fabric {
  const devices: Device[] = [];
  const cables: Cable[] = [];
  text.split('\n').forEach((content, index) => {
    const line = index + 1;
    const [, type, id, name = id] = DEVICE.exec(content.trim()) ?? [];
    if (type !== undefined) devices.push({ id, isAdapter: /ca$/i.test(type), name });
    const [, fromPort, to, toPort, lanes, speed] = PORT.exec(content.trim()) ?? [];
    if (fromPort === undefined) return;
    const from = devices.at(-1);
    if (!from) throw new FileError(line, 'expected a line such as `Switch 40 "S-..."` above the ports, found none');
    const bandwidth = lanes === undefined ? undefined : bandwidthOf(lanes, speed, line);
    cables.push({ from: from.id, fromPort, to, toPort, bandwidth, line });
  });
  return { devices, cables };
}

/** Both ends of a cable are known by their descriptions, because the lines do not have the GUID of the other end. */
function linkInfoIn(text: string): Fabric {
  const devices: Device[] = [];
  const cables: Cable[] = [];
  text.split('\n').forEach((content, index) => {
    const line = index + 1;
    const [, type, , name] = LISTED.exec(content.trim()) ?? [];
    if (type !== undefined) {
      if (devices.some(({ id }) => id === name) && !IN_SWITCH.test(name)) {
        const hint = 'use the output of `ibnetdiscover`, which identifies each device by a unique number';
        throw new FileError(line, `expected devices with different descriptions, found a second \`${name}\``, hint);
      }
      devices.push({ id: name, isAdapter: type === 'CA', name });
    }
    const [, fromPort, state = '', toPort, to] = LINK.exec(content.trim()) ?? [];
    const [, lanes, speed] = RATE.exec(state) ?? [];
    const from = devices.at(-1);
    if (!from || lanes === undefined) return;
    cables.push({ from: from.id, fromPort, to, toPort, bandwidth: bandwidthOf(lanes, speed, line), line });
  });
  return { devices, cables };
}

/** B/s. `speed` is a name such as `HDR`, or the Gbps per lane. */
function bandwidthOf(lanes: string, speed: string, line: number): number {
  const found = SPEEDS.find(([name, onWire]) => name === speed || Math.abs(Number(speed) / onWire - 1) < 0.01);
  if (found) return (Number(lanes) * found[2] * 1e9) / 8;
  const names = SPEEDS.map(([name]) => `\`${name}\``).join(', ');
  throw new FileError(line, `expected a speed of InfiniBand (${names}), found \`${speed}\``);
}

/** Number of adapters if it is equal for all hosts, whose names are the first words of the descriptions. */
function adaptersPerHost(ranks: readonly Device[]): number | undefined {
  const hosts = new Map<string, number>();
  for (const { name } of ranks) {
    const [host] = name.trim().split(/\s+/);
    hosts.set(host, (hosts.get(host) ?? 0) + 1);
  }
  const [first, ...others] = hosts.values();
  return first > 1 && others.every((count) => count === first) ? first : undefined;
}
