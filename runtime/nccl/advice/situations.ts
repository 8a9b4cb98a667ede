/** What the lists of faults ask of a run. Those with `may` hold unless the log speaks against them. */

import { USUAL_PER_HOST } from '../facts/gpu-facts.ts';
import { rdmaOffBy } from '../facts/network-facts.ts';
import type { Stage } from '../facts/read-progress.ts';
import type { Incident } from './remedy.ts';

export const mayUseNics = ({ nodes, clues, facts }: Incident): boolean =>
  (nodes > 1 || clues.nicChannel !== undefined) && (facts.network ? facts.network.value === 'rdma' : !rdmaOffBy(facts));

export const isAt = (stage: Stage) => (run: Incident) => run.progress.stage === stage;
export const usesSockets = ({ facts }: Incident): boolean => facts.network?.value === 'socket';
export const hasConnectedSockets = (run: Incident): boolean => usesSockets(run) && run.clues.connected !== undefined;
export const usesSharedMemory = ({ facts }: Incident): boolean => facts.inside?.value === 'sharedMemory';
export const usesEfa = ({ nodes, facts }: Incident): boolean => nodes > 1 && facts.network?.value === 'efa';
export const usesRoce = (run: Incident): boolean => mayUseNics(run) && run.facts.linkLayer?.value === 'RoCE';
export const wantsNics = ({ facts }: Incident): boolean => /^IB/i.test(facts.settings.NCCL_NET?.value ?? 'IB');
/** The user has set variables for NICs with RDMA, and NCCL finds none. */
export const lacksNics = ({ clues, facts: { settings } }: Incident): boolean =>
  clues.noNics !== undefined && ['HCA', 'GID_INDEX', 'TC'].some((name) => settings[`NCCL_IB_${name}`]);
export const hasLibfabric = ({ clues }: Incident): boolean => clues.libfabric !== undefined;
export const hasPlugin = ({ clues }: Incident): boolean => clues.plugin !== undefined;
export const hasLauncher = ({ facts, progress, nodes }: Incident): boolean =>
  facts.launcher !== undefined || (progress.isBenchmark && nodes > 1);
/** nccl-tests gathers its device list through MPI, so a list with several hosts shows that MPI has connected them. */
export const hasListedHosts = ({ facts }: Incident): boolean => new Set(facts.hosts).size > 1;
export const hasDebugOutput = ({ facts }: Incident): boolean =>
  facts.hasInfo || /^(?:INFO|TRACE)$/i.test(facts.settings.NCCL_DEBUG?.value ?? '');
export const onSeveralHosts = ({ progress, facts, nodes, gpus }: Incident): boolean =>
  progress.hosts === 'several' ||
  (progress.hasRows && nodes > 1 && nodes * gpus > USUAL_PER_HOST) ||
  new Set(facts.hosts).size > 1 ||
  (facts.nProcesses ?? 0) > 1 ||
  (facts.nRanks ?? 0) > (facts.perHost ?? Number.POSITIVE_INFINITY);

/** Hopper and Blackwell at NVSwitches. */
const SUMMING_GPUS = /\b(?:H[128]00|H20|G?B[23]00)\b(?! (?:PCIe|NVL))/i;

/** NCCL sums in switches from three GPUs on. */
export const usesSwitchSums = ({ gpus, facts }: Incident): boolean =>
  gpus > 2 &&
  facts.settings.NCCL_NVLS_ENABLE?.value !== '0' &&
  (facts.switchSums?.value ?? SUMMING_GPUS.test(facts.gpu ?? ''));

export const mayBeOnPcie = ({ fabric, facts, clues }: Incident): boolean =>
  fabric === 'pcie' && !facts.switchSums?.value && !clues.linked;

export const mayHaveOldDriver = ({ clues: { driver, toolkit }, facts }: Incident): boolean =>
  facts.vendor !== 'amd' && !(driver && toolkit && driver.value >= toolkit.value);
