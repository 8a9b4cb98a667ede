/** `syncline/plugin/nccl`: the logs and constants of NCCL. */

export { MAX_RANKS_SEARCHED } from '../collectives/packing/pack-rings.ts';
export { FASTEST_HOST, linkPlaces } from '../networks/jobs/link-places.ts';
export { benchmarkCommand, debugCommand } from './advice/commands.ts';
export { accessControlAdvice, nicsCommand, passingAdvice, vendorTools } from './advice/tools.ts';
export { collapseIn, dipIn, setbacksIn } from './diagnosis/shapes.ts';
export { isSpark } from './facts/gpu-facts.ts';
export { rdmaOffBy } from './facts/network-facts.ts';
export { copiesThroughHost, passesProcessor } from './facts/node-facts.ts';
export { keepOfInspectorLog, readInspectedTraining } from './logs/inspected-training.ts';
export { cutRowFindings, LOG_PARAMS } from './logs/log-params.ts';
export { type NcclPoint, type NcclRun, readNcclLog } from './logs/read-nccl-log.ts';
export { keepOfNcclLog } from './logs/read-tables.ts';
export { channelLimitNotes } from './model/channel-limit.ts';
export { clusterTime } from './model/cluster-time.ts';
export { FITTED as NCCL_CONSTANTS } from './model/constants.ts';
export { type Conditions, PAYLOAD, protocolsOf, SHARES } from './model/costs.ts';
export {
  NCCL_MACHINE_PARAMS,
  NCCL_PROTOCOL_PARAM,
  type NcclValues,
  ncclSettings,
  unusedTransport,
} from './model/library-params.ts';
export { machineOfNetwork } from './model/machine-of-network.ts';
export { type NcclProtocol, RING_STEPS, TREE_STEPS } from './model/nccl-latencies.ts';
export { ncclProtocol, timeWithNcclCosts } from './model/schedule-time.ts';
export { nameOf, type Way, waysOf } from './model/time-formula.ts';
export { keepOfTraces } from './traces/read-profile.ts';
export { recordedStepsIn } from './traces/recorded-steps.ts';
