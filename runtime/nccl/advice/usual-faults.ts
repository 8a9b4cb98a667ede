/** The usual faults of runs whose lines name none: of a hang, of wrong results, and of each class of errors. */

import * as gpu from './faults/gpus.ts';
import * as host from './faults/hosts.ts';
import * as nic from './faults/nics.ts';
import * as plugin from './faults/plugins.ts';
import * as socket from './faults/sockets.ts';
import * as software from './faults/software.ts';
import { allWhere, type Fault, type Incident, ifShown, where } from './remedy.ts';
import {
  hasConnectedSockets,
  hasLauncher,
  hasListedHosts,
  hasPlugin,
  isAt,
  mayBeOnPcie,
  mayHaveOldDriver,
  mayUseNics,
  onSeveralHosts,
  usesEfa,
  usesRoce,
  usesSharedMemory,
  usesSockets,
  usesSwitchSums,
} from './situations.ts';

/** Faults that stop any run which shows them. */
export const SHOWN: readonly Fault[] = [
  software.otherVersions,
  software.localVariables,
  software.otherNetworks,
  software.otherVariables,
  software.oldDriver,
  software.thisVersion,
  software.missingLibrary,
  gpu.mixedGpus,
  plugin.slingshotWithoutPlugin,
].map(ifShown);

const NICS: readonly Fault[] = [
  nic.nicsByPrefix,
  plugin.efaWithoutPlugin,
  where(mayUseNics, ifShown(nic.mixedNics)),
  where(mayUseNics, ifShown(nic.unfitNic)),
  plugin.slingshotLimits,
  where(usesEfa, plugin.blockedEfa),
  where((run) => mayUseNics(run) && run.facts.gpuDirect?.value, nic.blockedNic),
  where(mayUseNics, nic.nicsApart),
  where(usesRoce, nic.wrongGid),
  where(mayUseNics, nic.blockedNic),
];
const IN_BARRIER = where(({ clues }) => clues.barrier, software.busyRank);
const SUMS = where(usesSwitchSums, gpu.switchSums);
const ON_PCIE = where(mayBeOnPcie, gpu.blockedCopies);
const DIRECT = where(({ clues }) => clues.directCopies, ON_PCIE);
/** nccl-tests starts its ranks with MPI. */
const MASTER = where(({ progress }) => !progress.isBenchmark, socket.wrongMaster);
const MISSING = where(({ progress }) => progress.lastStep?.value === 'ranks', MASTER);
const MPI = where((run) => hasLauncher(run) && !run.facts.hasInfo && !hasListedHosts(run), socket.mpiInterface);
/** Clusters with NVLink rarely have a firewall between their nodes. */
const DEFECT = where(({ fabric, facts }) => fabric !== 'pcie' && facts.version, software.thisVersion);
const LOSS = where(mayUseNics, nic.lostPackets);

const MEETING = allWhere(isAt('meeting'), socket.wrongInterface, MISSING, ON_PCIE, socket.ownInterface);
const PROGRAM = [IN_BARRIER, gpu.unknownDevice, software.outOfStep];
const LATE = [software.outOfStep, plugin.slingshotLimits, software.busyRank, LOSS, software.thisVersion, gpu.brokenGpu];
const ONE_HOST = [
  // If the log names no hosts, ranks that have not met are as likely on several.
  ...allWhere(({ nodes, facts }) => nodes > 1 && facts.hasInfo, ...MEETING),
  SUMS,
  ...allWhere(({ clues }) => clues.nicChannel, ...NICS),
  ON_PCIE,
  ...MEETING,
  ...PROGRAM,
  ...allWhere(usesSharedMemory, host.hostMemoryOfCuda, software.thisVersion, host.sharedMemory),
  where(({ clues }) => !clues.linked, gpu.blockedCopies),
  software.thisVersion,
  socket.wrongInterface,
];
/** Small messages have passed, on one channel and through buffers in host memory. */
const LARGE_MESSAGES = [
  plugin.slingshotLimits,
  where(usesEfa, plugin.oldEfa),
  ...allWhere(usesSockets, socket.socketMtu, socket.wrongInterface),
  ...allWhere(mayUseNics, nic.blockedNic, nic.otherMtu, nic.nicsApart, nic.lostPackets),
  SUMS,
  software.thisVersion,
];
const FIRST_COLLECTIVE = [
  ...allWhere(({ facts }) => facts.hostsJoined?.value, gpu.imex, SUMS),
  // Ranks that have connected have a working interface, unless their data takes another one.
  ...allWhere(hasConnectedSockets, DIRECT, socket.wrongInterface, software.outOfStep, socket.socketMtu),
  ...allWhere(usesSockets, socket.wrongInterface, DIRECT, socket.firewall, software.outOfStep),
  where(({ facts }) => !facts.network, socket.wrongInterface),
  ...NICS,
  SUMS,
  ON_PCIE,
  ...PROGRAM,
  software.thisVersion,
];

/** The usual faults of a hang, the most common first, by how far the run has come. The first row that fits counts. */
const HANGS: readonly (readonly [holds: (run: Incident) => unknown, faults: readonly Fault[]])[] = [
  // Other lines do not change this order.
  [isAt('running'), LATE.map(withoutClue)],
  [(run) => isAt('launch')(run) && run.nodes > 1, [socket.mpiInterface, socket.firewall, socket.otherMpi]],
  [(run) => run.nodes === 1 || !onSeveralHosts(run), ONE_HOST],
  [(run) => !isAt('first')(run), [socket.wrongInterface, MISSING, DEFECT, MPI, socket.firewall, ...NICS, MASTER]],
  [({ progress }) => progress.hasRows, LARGE_MESSAGES],
  [() => true, FIRST_COLLECTIVE],
];

export const faultsOfHang = (run: Incident): readonly Fault[] => [
  ...[software.outOfStep, plugin.unfitPlugin, gpu.switchSums].map(ifShown),
  ...(isAt('running')(run) ? [] : SHOWN),
  // A collective that has ended has shown that small messages pass.
  ...(isAt('first')(run) && run.clues.laterCollective ? [software.outOfStep, IN_BARRIER] : []),
  ...HANGS.find(([holds]) => holds(run))![1],
];

function withoutClue(fault: Fault): Fault {
  return (run) => {
    const remedy = fault(run);
    return remedy && { ...remedy, clue: undefined };
  };
}

export const faultsOfWrongResults = (run: Incident): readonly Fault[] => [
  run.fabric === 'pcie' ? gpu.blockedCopies : where(mayUseNics, nic.blockedNic),
  software.thisVersion,
  gpu.unorderedProtocol,
  gpu.mixedGpus,
  software.internalVariables,
  software.benchmarkOption,
  gpu.brokenGpu,
];

const TIME_IS_UP = /^Test timeout|operation timeout|TIME LIMIT|watchdog got stuck|Watchdog timeout/;

/** The first that fits holds. */
const CLASSES: readonly (readonly [errors: RegExp, faults: readonly Fault[]])[] = [
  // UCX prints this for any crash of a process that has loaded it.
  [
    /^Caught signal 11/,
    [ifShown(host.smallStack), software.thisVersion, where(hasPlugin, plugin.unfitPlugin), socket.mpiTransport],
  ],
  [
    /unhand?led system error|SystemError|SYSTEM_ERROR|-> 2\b/,
    [
      where(({ clues }) => clues.otherNetwork, plugin.unfitPlugin),
      socket.wrongInterface,
      where((run) => onSeveralHosts(run) && mayUseNics(run), nic.lockedMemory),
      host.sharedMemory,
      ...allWhere(onSeveralHosts, ...NICS),
      socket.ownInterface,
      software.thisVersion,
    ],
  ],
  [/remote process exited|RemoteError|-> 6\b/, [software.anotherRank, socket.wrongInterface, ...NICS]],
  [
    /invalid usage|InvalidUsage|INVALID_USAGE|-> 5\b/,
    [software.benchmarkOption, gpu.sameGpu, software.outOfStep, software.otherVersions, plugin.missingPlugin],
  ],
  [
    /(?<!failure.*)invalid argument|InvalidArgument/,
    [software.benchmarkOption, software.wrongCall, software.otherGpu, software.thisVersion],
  ],
  [
    /unhandled cuda error|Unhandled_?Cuda|(?:Cuda|HIP) (?:failure|error)|-> 1\b/i,
    [
      ifShown(host.virtualMemory),
      SUMS,
      where((run) => run.clues.driver && mayHaveOldDriver(run), software.oldDriver),
      where(({ progress }) => !progress.isBenchmark && progress.stage !== 'meeting', gpu.fullGpu),
      where(({ clues }) => !clues.toolkit, software.otherGpu),
      software.oneHost,
      software.thisVersion,
      host.hostMemoryOfCuda,
      where(mayHaveOldDriver, software.oldDriver),
      gpu.unmappedPeers,
    ],
  ],
  [
    /Segmentation fault|Segfault|signal 11|SIGSEGV|exitcode ?: -11|Floating point|SIGFPE|(?:free|malloc)\(\)|double free/,
    [
      ifShown(host.smallStack),
      software.thisVersion,
      where(hasPlugin, plugin.unfitPlugin),
      where(({ facts }) => !facts.hasInfo && facts.launcher, socket.mpiTransport),
      where(({ facts }) => facts.version, host.hostMemoryOfCuda),
      where(({ facts }) => facts.cards, nic.unfitNic),
      software.missingLibrary,
    ],
  ],
];
/** Of internal errors, and of any other. */
const OF_ANY: readonly Fault[] = [
  // NCCL prints the interface that it has found.
  where(({ facts }) => !facts.hasInfo, ifShown(socket.missingInterface)),
  software.thisVersion,
  socket.wrongInterface,
  where(hasPlugin, plugin.unfitPlugin),
  host.unreadTopology,
];

/** For the error that has ended a run. */
export function faultsOfClass(run: Incident, error: string): readonly Fault[] {
  if (TIME_IS_UP.test(error)) return faultsOfHang(run);
  const isOfNetwork = /system error|SystemError|remote process|RemoteError|MPI|-> [26]\b/i.test(error);
  return [
    ...SHOWN,
    ...(isOfNetwork ? [] : [software.internalVariables]),
    ...(CLASSES.find(([errors]) => errors.test(error))?.[1] ??
      (/NCCL|nccl|RCCL|-> \d/.test(error) ? OF_ANY : [software.anotherRank, software.thisVersion])),
  ];
}
