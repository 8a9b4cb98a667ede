/**
 * Reads the topology of a machine that NCCL and RCCL write with NCCL_TOPO_DUMP_FILE and read with NCCL_TOPO_FILE: processors, PCIe
 * switches, and GPUs with their NVLinks. All NVSwitches become one, as in NCCL. PCIe is omitted if NVLinks connect all GPUs; otherwise GPUs with
 * NVLinks to their processor (POWER9) or NVLink-C2C (Grace) use these instead.
 */
import { FileError } from '../../base/files/file-error.ts';
import type { XmlElement } from '../../base/files/read-xml.ts';
import { bothWays, type Graph, type GraphLink } from './graph.ts';
import type { GraphFormat } from './graph-format.ts';
import { linkSpeedOf } from './nvlink.ts';
import { PCIE, pcieBandwidth } from './pcie.ts';
import { joinsAll } from './read-nvidia-smi.ts';

export const NCCL_TOPOLOGY: GraphFormat = {
  name: 'topology XML of NCCL',
  source: 'a run of NCCL or RCCL with `NCCL_TOPO_DUMP_FILE=topo.xml`',
  becomes: 'a rank per GPU, with the PCIe switches and their speeds',
  example: 'fromFile("./topo.xml")',
  sample: '<system version="1"><cpu><pci class="0x030200"><gpu/></pci></cpu></system>',
  takes: ['latency', 'nvlink'],
  matches: ({ xml }) => xml?.name === 'system',
  read: ({ xml }, { nvlink }) => readNcclTopology(xml as XmlElement, nvlink),
};

/** Known elements. Others, such as NICs, do not matter within a single machine. */
const KNOWN = new Set(['system', 'cpu', 'pci', 'pcilink', 'gpu', 'nvlink', 'xgmi', 'c2c', 'nic', 'net']);

/** Classes of devices at the other end of an NVLink: a GPU, and the bridge to a processor. Others are NVSwitches. */
const TO_GPU = /^0x(03|12)/;
const TO_PROCESSOR = '0x068001';

interface Gpu {
  readonly busid: string;
  readonly number: number;
  readonly element: XmlElement;
}

/**
 * `nvlink` is in B/s per link and direction; 0 to derive it from the generation of the GPUs.
 * @throws FileError
 */
export function readNcclTopology(system: XmlElement, nvlink: number): Graph {
  const all = allOf(system);
  const gpus = gpusIn(all);
  if (gpus.length === 0) throw new FileError(system.line, 'expected a `gpu`, found none in the `system`');
  const unknown = all.find(({ name }) => !KNOWN.has(name));
  const notes = unknown ? [`the element \`${unknown.name}\` on line ${unknown.line} is ignored`] : [];
  if (!all.some(({ name }) => name === 'gpu')) {
    notes.push(
      'the file has no NVLinks, as is usual for NCCL_TOPO_FILE; a file written with NCCL_TOPO_DUMP_FILE includes them',
    );
  }
  const itself = all.find((element) => gpus.some((gpu) => isOwn(element, gpu)));
  if (itself) notes.push(`the NVLinks on line ${itself.line} lead from a GPU to itself and are ignored`);
  const { links, nSwitches } = nvlinksOf(gpus, nvlink);
  const toProcessor = gpus.map((gpu) => toProcessorOf(gpu, nvlink));
  const pcie = pcieTree(system, gpus, toProcessor, gpus.length + nSwitches);
  const server = { nRanks: gpus.length, hostOfRank: gpus.map(() => 0), notes };
  if (gpus.length === 1 || joinsAll(gpus.length + nSwitches, links)) {
    return { ...server, nSwitches, links, omittedPcie: pcie };
  }
  return { ...server, nSwitches: nSwitches + pcie.nSwitches, links: [...links, ...pcie.links] };
}

const allOf = (element: XmlElement): readonly XmlElement[] => [element, ...element.children.flatMap(allOf)];

/**
 * The GPUs in the order of their ranks, otherwise of their devices. Files that were written as input for NCCL only have the class of a PCIe
 * device.
 */
function gpusIn(all: readonly XmlElement[]): readonly Gpu[] {
  const found = all
    .filter(({ name, attributes, children }) => {
      const isGpu = /^0x03/.test(attributes.class ?? '') || children.some((child) => child.name === 'gpu');
      return name === 'pci' && isGpu;
    })
    .map((pci, i): Gpu => {
      const gpu = pci.children.find(({ name }) => name === 'gpu');
      const number = Number(gpu?.attributes.rank ?? gpu?.attributes.dev ?? i);
      return { busid: busidOf(pci.attributes.busid ?? ''), number, element: pci };
    });
  return found.sort((a, b) => a.number - b.number);
}

/** Normalizes bus ids: NCCL writes `0000:10:00.0`, drivers also `00000000:10:00.0`, in upper or lower case. */
const busidOf = (text: string): string => text.toLowerCase().replace(/^0{4}(?=[\da-f]{4}:)/, '');

const nvlinksIn = ({ element }: Gpu): readonly XmlElement[] =>
  element.children
    .flatMap(({ name, children }) => (name === 'gpu' ? children : []))
    .filter(({ name }) => name === 'nvlink' || name === 'xgmi');

/** Machines of Azure list such NVLinks. */
const isOwn = (element: XmlElement, gpu: Gpu): boolean =>
  nvlinksIn(gpu).includes(element) && busidOf(element.attributes.target ?? '') === gpu.busid;

/** B/s of an NVLink of this GPU. */
const speedOf = ({ element }: Gpu, nvlink: number): number => {
  const gpu = element.children.find(({ name }) => name === 'gpu');
  return nvlink || linkSpeedOf(gpu?.attributes.sm, gpu?.attributes.gcn);
};

function countOf({ attributes, line }: XmlElement): number {
  const count = Number(attributes.count);
  if (count > 0) return count;
  throw new FileError(line, `expected the number of NVLinks in \`count\`, found \`${attributes.count}\``);
}

/** B/s from a GPU to its processor without PCIe; `undefined` if there is no such link. */
function toProcessorOf(gpu: Gpu, nvlink: number): number | undefined {
  const nvlinks = nvlinksIn(gpu).filter(({ attributes }) => attributes.tclass === TO_PROCESSOR);
  const c2c = gpu.element.children.flatMap(({ children }) => children).filter(({ name }) => name === 'c2c');
  const speeds = [
    ...nvlinks.map((link) => countOf(link) * speedOf(gpu, nvlink)),
    // MB/s of each link.
    ...c2c.map(({ attributes }) => Number(attributes.bw) * Number(attributes.count) * 1e6),
  ];
  const sum = speeds.reduce((a, b) => a + b, 0);
  return sum > 0 ? sum : undefined;
}

function nvlinksOf(gpus: readonly Gpu[], nvlink: number): { readonly links: GraphLink[]; readonly nSwitches: number } {
  /** Links per pair of vertices. Both GPUs of a pair list the same links. */
  const pairs = new Map<string, GraphLink>();
  const center = gpus.length;
  gpus.forEach((gpu, from) => {
    const speed = speedOf(gpu, nvlink);
    let toSwitches = 0;
    for (const element of nvlinksIn(gpu)) {
      const { attributes, line } = element;
      const count = countOf(element);
      const { tclass = '' } = attributes;
      const other = gpus.findIndex(({ busid }) => busid === busidOf(attributes.target ?? ''));
      // A run with some GPUs of a machine also lists their NVLinks to the others.
      const isUnused = other === from || (other < 0 && TO_GPU.test(tclass));
      if (isUnused || tclass === TO_PROCESSOR) continue;
      if (other < 0) toSwitches += count;
      const to = other < 0 ? center : other;
      const amount = (other < 0 ? toSwitches : count) * speed;
      const key = [Math.min(from, to), Math.max(from, to)].join();
      const before = pairs.get(key)?.bandwidth ?? 0;
      if (amount > before) pairs.set(key, { from, to, bandwidth: amount, latency: undefined, line });
    }
  });
  const links = [...pairs.values()].flatMap(bothWays);
  return { links, nSwitches: links.some(({ to }) => to === center) ? 1 : 0 };
}

interface Below {
  readonly vertex: number;
  /** B/s of the link to the parent; `undefined` if the file does not have it. */
  readonly bandwidth: number | undefined;
  readonly line: number;
}

/**
 * The processors and PCIe switches above GPUs. Bridges with a single child are not switches. `toProcessor` has the GPUs with a link to their
 * processor.
 */
function pcieTree(
  system: XmlElement,
  gpus: readonly Gpu[],
  toProcessor: readonly (number | undefined)[],
  firstSwitch: number,
): { readonly nSwitches: number; readonly links: readonly GraphLink[] } {
  const links: GraphLink[] = [];
  let nSwitches = 0;
  const join = (ways: readonly Below[], line: number): Below => {
    const vertex = firstSwitch + nSwitches++;
    for (const { vertex: from, bandwidth, line: at } of ways) {
      links.push(...bothWays({ from, to: vertex, bandwidth, latency: undefined, line: at, medium: PCIE }));
    }
    return { vertex, bandwidth: undefined, line };
  };
  const waysDown = (element: XmlElement): readonly Below[] =>
    linkedSwitches(element.children).flatMap((switches) => below(switches) ?? []);
  const below = (switches: readonly XmlElement[]): Below | undefined => {
    const [{ line }] = switches;
    const vertex = gpus.findIndex((gpu) => gpu.element === switches[0]);
    if (toProcessor[vertex]) return undefined;
    const ways = vertex >= 0 ? [{ vertex, bandwidth: undefined, line }] : switches.flatMap(waysDown);
    if (ways.length === 0) return undefined;
    const top = ways.length === 1 ? ways[0] : join(ways, line);
    const up = switches.map(bandwidthOf).reduce((sum, one) => (sum && one ? sum + one : undefined));
    const all = [top.bandwidth, up].filter((bandwidth) => bandwidth !== undefined);
    return { ...top, bandwidth: all.length > 0 ? Math.min(...all) : undefined };
  };
  const processors = system.children.map((cpu) => {
    const inside = new Set(allOf(cpu));
    const direct = gpus.flatMap(({ element }, vertex): Below[] =>
      toProcessor[vertex] && inside.has(element)
        ? [{ vertex, bandwidth: toProcessor[vertex], line: element.line }]
        : [],
    );
    return { ways: [...direct, ...waysDown(cpu)], line: cpu.line };
  });
  const tops = processors.filter(({ ways }) => ways.length > 0).map(({ ways, line }) => join(ways, line));
  tops.forEach(({ vertex: from, line }, i) => {
    for (const { vertex: to } of tops.slice(i + 1)) {
      links.push(
        ...bothWays({ from, to, bandwidth: undefined, latency: undefined, line, medium: 'links between CPUs' }),
      );
    }
  });
  return { nSwitches, links };
}

/** Groups PCIe switches that a `pcilink` joins, which are one to NCCL. Other elements are alone. */
function linkedSwitches(elements: readonly XmlElement[]): readonly (readonly XmlElement[])[] {
  const groups: XmlElement[][] = [];
  for (const element of elements) {
    const targets = element.children
      .filter(({ name }) => name === 'pcilink')
      .map(({ attributes }) => busidOf(attributes.target ?? ''));
    const linked = groups.find((group) => group.some((one) => targets.includes(busidOf(one.attributes.busid ?? ''))));
    if (linked) linked.push(element);
    else groups.push([element]);
  }
  return groups;
}

/** Computes the bandwidth from a text such as `16.0 GT/s PCIe` and the number of lanes in `link_width`. Virtual machines hide either. */
function bandwidthOf({ attributes }: XmlElement): number | undefined {
  const speed = Number(/^\s*([\d.]+)\s*GT\/s/.exec(attributes.link_speed ?? '')?.[1]);
  const lanes = Number(attributes.link_width);
  return speed > 0 && lanes > 0 && lanes <= 32 ? pcieBandwidth(speed, lanes) : undefined;
}
