/**
 * Lines that are no errors, and that point to the cause of one: ranks that differ, interfaces that lead nowhere, and
 * the software around NCCL. Each clue is the list of the lines that show it.
 */
import type { Fact } from '../../api/cause.ts';
import { allInfo, type Clue, firstLine, firstMatch, type LogLine, present } from './log-line.ts';
import { ON_CRAY } from './node-facts.ts';
import { type Differences, differencesIn, VERSION } from './read-differences.ts';

export interface Clues extends Differences {
  /** An interface that ends inside its host, such as `docker0`. */
  readonly localInterface?: Clue;
  /** Sockets use several interfaces, each of which must reach all hosts. */
  readonly manyInterfaces?: Clue;
  /** A NIC that is usually meant for Ethernet alone. */
  readonly otherNic?: Clue;
  /** NCCL has looked for NICs with RDMA, and found none. */
  readonly noNics?: Clue;
  /** A GID that no router passes on. */
  readonly localGid?: Clue;
  /** Some GPUs copy directly to each other. */
  readonly directCopies?: Clue;
  /** They do so over NVLink: NCCL reads from peers only there. */
  readonly linked?: Clue;
  /** A channel runs over a NIC with RDMA. */
  readonly nicChannel?: Clue;
  /** The ranks have connected to their neighbours. */
  readonly connected?: Clue;
  /** The time is up in a barrier, and in any collective but the first. */
  readonly barrier?: Clue;
  readonly laterCollective?: Clue;
  /** PyTorch does not know the GPU of a rank. */
  readonly unknownDevice?: Clue;
  /** Options of the benchmark that need a recent NCCL or certain GPUs. */
  readonly rareOptions?: Clue;
  /** A plugin for the network was loaded. */
  readonly plugin?: Clue;
  /** It carries the messages, on another network than that of sockets or verbs. */
  readonly otherNetwork?: Clue;
  /** It is that for Libfabric. */
  readonly libfabric?: Clue;
  /** NCCL asks for more shared memory of a GPU than it has, which it does for GPUs that it does not know. */
  readonly unknownGpu?: Clue;
  readonly wsl?: Clue;
  /** RDMA runs on interfaces that Linux has joined to one. */
  readonly bond?: Clue;
  /** A plugin registers the memory of GPUs through DMA-BUF. */
  readonly dmaBuf?: Clue;
  /** The network is Slingshot. */
  readonly slingshot?: Clue;
  /** Channels name GPUs by their addresses on PCIe, as NCCL did up to 2.18.1. */
  readonly oldChannels?: Clue;
  /** The benchmark has loaded an older NCCL than it was built with. */
  readonly olderLibrary?: Clue;
  /** Versions of CUDA as 12.08 for 12.8: of the oldest driver, and of the toolkit that has built NCCL. */
  readonly driver?: Fact<number>;
  readonly toolkit?: Fact<number>;
}

const INTERFACES = /^(?:Bootstrap|NET\/Socket) ?: Using /;
const LOCAL =
  /(?:\]| )(?:lo|docker\w*|virbr\d|br-\w+|veth\w+|cni\d|flannel\S*?|lxdbr\d|vmnet\d|usb\d|cali\w+|kube-ipvs\d|nodelocaldns):|:169\.254\./;
const RARE_OPTION = /(?<!\S)(?:-[RDG] ?[1-9]|-d (?:f8\w+|bfloat16|all)|-o (?:avg|mulsum|all))\b/;

export function cluesIn(lines: readonly LogLine[]): Clues {
  const info = (form: RegExp): Clue | undefined => listed(allInfo(lines, form, () => true)[0]?.said);
  const words = (form: RegExp): Clue | undefined => listed(firstMatch(lines, form)[0]);
  const interfaces = allInfo(lines, INTERFACES, () => true).map(({ said }) => said);
  const [build, , major, minor] = firstMatch(lines, VERSION);
  const drivers = allInfo(lines, /^cudaDriverVersion (\d+)(\d\d)\d$/, ([, major, minor]) => +major + +minor / 100);
  // From 2.22 on, NCCL connects at the first collective.
  const isLazy = lines.some(({ info }) => info?.startsWith('Init timings'));
  return present({
    ...differencesIn(lines),
    localInterface: listed(interfaces.find((said) => LOCAL.test(said))),
    manyInterfaces: info(/^NET\/Socket ?: Using .*\[1\]/),
    otherNic: info(/^NET\/IB\w* ?: Using .*\](?:irdma|i40iw|qedr|hfi1|rxe|siw|efa|rdmap)/),
    noNics: words(/NET\/IB\w* ?: No device found|Failed to open libibverbs/),
    localGid: listed(firstLine(lines, /local ?GID:? fe80:| GID \d+ \(80FE\//i)?.said),
    directCopies: info(/ via P2P/),
    linked: info(/ via P2P\/\S*read|^Pattern 4, .*\btype NV/),
    nicChannel: info(/ via NET\/IB/),
    connected: info(/^Connected all (?:rings|trees)|^Launch mode/) ?? (isLazy ? undefined : info(/Init COMPLETE/)),
    barrier: words(/OpType=ALLREDUCE, NumelIn=1,|OpType=BARRIER/),
    laterCollective: words(/\bSeqNum=(?![01]\b)\d+/),
    unknownDevice: words(/using GPU \d+ [\w ]*devices? used by this process|Guessing device ID/),
    rareOptions: listed(RARE_OPTION.exec(firstLine(lines, /_perf\s+-/)?.said.split(/_perf\s/)[1] ?? '')?.[0]),
    plugin: info(/^Plugin Path|^NET\/Plugin: Loaded net plugin|^Successfully loaded external|^Using network IBext/),
    otherNetwork: info(/^Using network (?!Socket|IB)/),
    libfabric: words(/NET\/OFI/),
    unknownGpu: listed(firstLine(lines, /exceeds device\/fn maxSharedMem/)?.said),
    wsl: listed(firstLine(lines, /\bWSL2?\b|microsoft-standard|\b(?:DESKTOP|LAPTOP)-[A-Z\d]{7,8}:/)?.said),
    bond: listed(firstLine(lines, /(?:UCX_NET_DEVICES|NCCL_SOCKET_IFNAME)==?bond\d|OOB bond\d/)?.said),
    dmaBuf: info(/^NET\/OFI Support for DMA-BUF registrations: true/),
    slingshot: words(/provider is cxi|\bFI_CXI_\w+|\bcxip?_\w+\(/i) ?? words(ON_CRAY),
    oldChannels: info(/^(?:Channel|Ring) [\d/]+ ?: \d+\[[\da-f]{3,}0\] -> /),
    olderLibrary: olderLibraryIn(lines),
    driver: drivers.toSorted((a, b) => a.value - b.value)[0],
    toolkit: build && major && minor ? { value: +major + +minor / 100, said: build } : undefined,
  });
}

const listed = (said: string | undefined): Clue | undefined => (said === undefined ? undefined : [said]);

function olderLibraryIn(lines: readonly LogLine[]): Clue | undefined {
  const [said, headers, library] = firstMatch(lines, /nccl-headers=(\d+) nccl-library=(\d+)/);
  return Number(library) < Number(headers) ? listed(said) : undefined;
}
