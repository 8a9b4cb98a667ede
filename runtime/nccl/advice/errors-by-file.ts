/**
 * Warnings whose words are unknown, as those of a newer NCCL. The source file that has printed one, or that has first
 * returned an error, tells which part has failed.
 */

import * as gpu from './faults/gpus.ts';
import * as host from './faults/hosts.ts';
import * as nic from './faults/nics.ts';
import * as plugin from './faults/plugins.ts';
import * as socket from './faults/sockets.ts';
import * as software from './faults/software.ts';
import type { Fault, KnownError } from './remedy.ts';

const FAULTS: Readonly<Record<string, readonly Fault[]>> = {
  'nvmlwrap|cudawrap': [software.missingDriver, software.mixedDriver, gpu.noGpu],
  'ibvwrap|mlx5dvwrap|net_ib|p2p_resiliency': [nic.unfitNic, nic.nicsApart],
  'gin\\w*': [nic.gpuNetworking, software.thisVersion],
  gdrwrap: [nic.gdrCopy],
  coll_net: [plugin.switchPlugin],
  nvls: [gpu.switchSums, software.thisVersion],
  'shm|shmutils': [host.sharedMemory, host.hostMemoryOfCuda],
  '\\w*ipcsocket': [software.anotherRank, gpu.hiddenGpus],
  'bootstrap|socket|net_socket': [socket.wrongInterface, software.anotherRank, socket.ownInterface],
  'topo|paths|search|rings|trees': [host.unreadTopology, software.thisVersion],
  'argcheck|group|enqueue|register|dev_runtime': [software.benchmarkOption, software.wrongCall, software.thisVersion],
};

export const ERRORS_BY_FILE: readonly KnownError[] = Object.entries(FAULTS).map(([files, faults]) => ({
  form: new RegExp(`^(?:\\w+/)*(?:${files})\\.(?:cc|h):`),
  is: 'vague',
  faults,
}));
