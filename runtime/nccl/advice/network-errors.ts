/** Errors of NICs, plugins, sockets and MPI. A line has the first entry that fits it. */

import * as gpu from './faults/gpus.ts';
import * as host from './faults/hosts.ts';
import * as nic from './faults/nics.ts';
import * as plugin from './faults/plugins.ts';
import * as socket from './faults/sockets.ts';
import * as software from './faults/software.ts';
import { ifShown, type KnownError, where } from './remedy.ts';
import { hasLibfabric, hasPlugin, mayUseNics, onSeveralHosts, wantsNics } from './situations.ts';

/** Versions print the status of a completion as its number, or as its name of `libibverbs`. */
const completion = (numbers: string, names: string): RegExp =>
  new RegExp(`Got completion .*(?:(?:status=|error )(?:${numbers})\\b|${names})`);

const UNFIT_NICS = [nic.nicsByPrefix, plugin.efaWithoutPlugin, ifShown(nic.mixedNics), ifShown(nic.unfitNic)];
const UNEQUAL_RANKS = [software.localVariables, ifShown(software.otherNetworks), ifShown(software.otherVersions)];

const OF_NICS: readonly KnownError[] = [
  // NCCL goes on over sockets.
  { form: /Failed to open libibverbs|dlv?sym failed on (?:ibv|mlx5)/, is: 'harmless', faults: [] },
  // NCCL goes on without this NIC.
  {
    form: /ibv_(?:open_device|query_(?:device|port)) failed|NET\/IB : Unable to (?:open|query)/,
    is: 'harmless',
    faults: [nic.closedNic, nic.unfitNic],
  },
  {
    form: completion('12|13', 'RETRY_EXC_ERR'),
    faults: [
      ...UNFIT_NICS,
      // Small messages have passed.
      where(({ progress }) => progress.hasRows, nic.lostPackets),
      nic.nicsApart,
      nic.bondedNics,
      nic.wrongGid,
      nic.lostPackets,
      nic.blockedNic,
      nic.otherMtu,
    ],
  },
  {
    form: completion('4|10|11', 'LOC_PROT_ERR|REM_ACCESS_ERR|REM_OP_ERR'),
    faults: [nic.blockedNic, nic.peerMemory, ...UNFIT_NICS, software.thisVersion],
  },
  {
    form: completion('1|9', 'LOC_LEN_ERR|REM_INV_REQ_ERR'),
    faults: [nic.otherMtu, software.outOfStep, nic.mixedNics],
  },
  { form: completion('2', 'LOC_QP_OP_ERR'), faults: [nic.unfitNic, nic.blockedNic] },
  // A queue that has failed flushes the rest of its work.
  { form: /Got completion /, is: 'vague', faults: [software.anotherRank, nic.blockedNic, nic.nicsApart] },
  {
    form: /NET\/OFI Unable to register memory \(type = 2/,
    faults: [plugin.oldEfa, plugin.pluginDmaBuf, software.mixedDriver, nic.peerMemory],
  },
  {
    form: /ibv_reg_(?:dmabuf_)?mr\w* failed.*(?:Bad address|Invalid argument|not supported)/,
    faults: [nic.peerMemory, ifShown(nic.unfitNic), nic.lockedMemory],
  },
  {
    form: /ibv_(?:create_qp|create_cq|alloc_pd|query_gid)\w* failed.*(?:Invalid arg|not supp|No such)/,
    faults: [plugin.efaWithoutPlugin, nic.unfitNic, nic.lockedMemory],
  },
  {
    form: /ibv_(?:reg_mr|create_qp|create_cq)\w* failed|(?:Unable to|Could not) register memory|RLIMIT_MEMLOCK/,
    faults: [plugin.efaWithoutPlugin, ifShown(nic.unfitNic), nic.lockedMemory, nic.peerMemory, host.fullHost],
  },
  {
    form: /ibv_modify_qp failed.*(?:timed out|\b110\b)/,
    faults: [...UNFIT_NICS, nic.nicsApart, nic.wrongGid],
  },
  {
    form: /ibv_(?:modify_qp|create_ah) failed|ncclIbRoceGetVersionNum/,
    faults: [...UNFIT_NICS, nic.wrongGid, nic.nicsApart],
  },
  { form: /ibv_set_ece failed/, faults: [nic.mixedNics, software.thisVersion] },
  {
    form: /incompatible devices|is incompatible with the local|different link_layer|different number of devices/,
    faults: [nic.mixedNics],
  },
  {
    form: /mixed local Net device counts|number of remote rails|NIC is not available for rank/,
    faults: [nic.mixedNics],
  },
  { form: /async (?:fatal |error )?event.*(?:port error|catastrophic)/, is: 'vague', faults: [nic.linkDown] },
  { form: /async .*event.*GID table change/, is: 'harmless', faults: [nic.wrongGid] },
  {
    form: /async .*event.*(?:client reregistration|port active|communication established)/,
    is: 'harmless',
    faults: [],
  },
  { form: /async (?:fatal |error )?event.*(?:access violation|work queue)/, faults: [nic.blockedNic, nic.otherMtu] },
  { form: /^lib(?:ibverbs|mlx5)|^in (?:ibv_|ncclIb)|net_ib\.cc:\d+ .*-> 2/, is: 'vague', faults: [nic.unfitNic] },
];

const OF_PLUGINS: readonly KnownError[] = [
  {
    form: /network .* not found|Failed to initialize any NET plugin/,
    faults: [
      where(wantsNics, nic.missingNics),
      plugin.missingPlugin,
      where(hasLibfabric, plugin.missingEfa),
      where(hasPlugin, plugin.unfitPlugin),
      nic.unfitNic,
    ],
  },
  { form: /EFA provider is operating in/, faults: [plugin.efaFork] },
  { form: /EFA device has no rdma-read/, faults: [plugin.efaWithoutRdma] },
  {
    form: /NET\/OFI .*(?:completed with error|insert remote address|[Uu]nresponsive|Unreachable)/,
    faults: [
      ifShown(plugin.pluginDmaBuf),
      plugin.slingshotLimits,
      plugin.blockedEfa,
      software.anotherRank,
      plugin.oldEfa,
    ],
  },
  { form: /NET\/OFI .*Cannot allocate memory/, faults: [nic.lockedMemory, plugin.oldEfa] },
  { form: /LE resources not recovered|PTLTE_NOT_FOUND|CXI.*overflow/, faults: [plugin.slingshotLimits] },
  // NCCL goes on with another network.
  { form: /NET\/OFI .*(?:provider|initiali[sz])/i, is: 'harmless', faults: [plugin.missingEfa] },
  { form: /NET\/OFI .*(?:failed|Couldn't|Unable)/, faults: [plugin.missingEfa, plugin.oldEfa] },
  { form: /^libfabric/, is: 'vague', faults: [plugin.slingshotLimits, plugin.oldEfa, plugin.missingEfa] },
  { form: /\bGIN\b|GDAKI|\bDOCA\b/, is: 'vague', faults: [nic.gpuNetworking, software.thisVersion] },
  { form: /SHARP(?! \(NVLS).*(?:error|[Ff]ail)/, is: 'vague', faults: [plugin.switchPlugin] },
  { form: /^libnccl-net|^in nccl_p2p_ib|^ucx\w*plugin\.c/, faults: [plugin.unfitPlugin, software.thisVersion] },
];

const OF_MPI: readonly KnownError[] = [
  { form: /not enough slots available/, faults: [socket.fewSlots] },
  { form: /attempt to run as/, faults: [socket.asRoot] },
  {
    form: /error occurred in MPI_Init|Fatal error in \w*_Init|SLURM's PMI/,
    faults: [socket.otherMpi, socket.mpiTransport],
  },
  {
    form: /(?:ORTE|PRTE) (?:was|has|does)|(?:orted|prted): |Host key verification|unable to \w+ the specified/,
    faults: [socket.mpiHelper, socket.firewall],
  },
  {
    form: /btl_tcp|Open MPI (?:failed to|accepted a) TCP|unable to reach|(?:error occurred|Fatal error) in \w+_/,
    faults: [socket.mpiInterface, socket.firewall],
  },
  { form: /Open MPI OFI MTL/, faults: [socket.mpiTransport] },
  { form: /UCX +ERROR|^lib(?:uc[pt]|hcoll)|^in ucp_/, is: 'vague', faults: [socket.mpiTransport, socket.mpiInterface] },
  { form: /PMIX ERROR|^libpmix|^in P?MPI_Init/, is: 'vague', faults: [socket.otherMpi, socket.mpiTransport] },
  { form: /^libmpi|^in P?MPI_/, is: 'vague', faults: [socket.mpiInterface, socket.otherMpi] },
];

const OF_SOCKETS: readonly KnownError[] = [
  {
    form: /no socket interface|[Nn]o (?:IP |usable listening )?interface found|Unable to find (?:address for|interface)/,
    faults: [socket.missingInterface],
  },
  { form: /Address family not supported/, faults: [socket.missingInterface, socket.ownInterface] },
  // The address of a peer was never set.
  { form: /neither AF_INET/, faults: [ifShown(socket.missingInterface), software.wrongCall, software.otherVersions] },
  // NCCL goes on without its service for reports (RAS).
  { form: /^client_support\.cc: /, is: 'harmless', faults: [] },
  { form: /Address already in use|failed to listen|EADDRINUSE/i, faults: [socket.portInUse] },
  { form: /Too many open files/, faults: [host.fewFiles] },
  {
    form: /retrieving ncclUniqueId/,
    is: 'vague',
    faults: [software.anotherRank, software.busyRank, socket.wrongMaster],
  },
  // PyTorch has received zeros for the numbers of another rank.
  { form: /inconsistent 0 params/, faults: [gpu.blockedCopies, software.anotherRank, software.outOfStep] },
  { form: /DDP expects same model/, faults: [software.outOfStep, gpu.blockedCopies] },
  {
    form: /Dist(?:Network|Store)Error|client socket has|connectFullMesh|Timed out initializing|Socket Timeout/,
    is: 'vague',
    faults: [socket.wrongMaster, software.anotherRank, socket.firewall],
  },
  {
    form: /NET\/\w+ ?: .*(?:message truncated|collective mismatch)|Detected mismatch between collectives/,
    faults: [...UNEQUAL_RANKS, software.outOfStep, software.otherVariables, software.otherVersions],
  },
  { form: /Mismatched NCCL version/, faults: [software.otherVersions] },
  // The types of the sockets of TCP and of RDMA.
  {
    form: /wrong type (?:3 != 4|4 != 3)/,
    faults: [software.localVariables, software.otherNetworks, software.otherVariables, software.otherVersions],
  },
  { form: /wrong magic \w+ != /, is: 'vague', faults: [socket.strayConnection, software.otherVersions] },
  {
    form: /Message truncated|wrong type \w+ != /,
    faults: [
      software.otherVersions,
      software.localVariables,
      ifShown(software.otherVariables),
      software.otherNetworks,
      socket.strayConnection,
    ],
  },
  {
    form: /mismatch in (?:rank count|info from procs)|has already checked in/,
    faults: [socket.wrongMaster, software.otherVersions],
  },
  {
    form: /Connection refused/,
    is: 'vague',
    faults: [...UNEQUAL_RANKS, socket.wrongInterface, software.anotherRank, socket.firewall, socket.ownInterface],
  },
  {
    form: /Connection (?:closed|reset) by|Broken pipe|Socket recv failed|remote process exited|ncclRemoteError/,
    is: 'vague',
    faults: [...UNEQUAL_RANKS, software.anotherRank, socket.wrongInterface, where(hasPlugin, plugin.unfitPlugin)],
  },
  {
    form: [
      /No route to host|Connection timed out|Network is unreachable|Cannot assign requested address/i,
      /connection abort|Connect to \S+ failed|exceeded (?:retries|timeouts)|socketPollConnect/i,
    ],
    faults: [socket.wrongInterface, socket.firewall, socket.ownInterface, software.anotherRank],
  },
  // The proxy has failed, and only prints why with `NCCL_DEBUG`.
  {
    form: /Proxy Call to rank \d+ failed|Failed to execute operation/,
    is: 'vague',
    faults: [
      ...UNEQUAL_RANKS,
      ...[...UNFIT_NICS, nic.lockedMemory, nic.wrongGid].map((fault) => where(mayUseNics, fault)),
      host.sharedMemory,
      socket.wrongInterface,
      gpu.fullGpu,
    ],
  },
  {
    form: /socket\.(?:cc|h):\d+ .*-> 2/,
    is: 'vague',
    faults: [socket.wrongInterface, where(onSeveralHosts, socket.firewall), socket.ownInterface],
  },
];

export const NETWORK_ERRORS: readonly KnownError[] = [...OF_NICS, ...OF_PLUGINS, ...OF_MPI, ...OF_SOCKETS];
