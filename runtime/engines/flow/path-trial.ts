/** Compares different paths for the same transfers, with messages so large that latencies do not matter. */
import type { Network } from '../../api/network.ts';
import type { WrittenSchedule } from '../../api/schedule.ts';
import { simulateFlow } from './simulate-flow.ts';

/** A trial of this size takes about 0.5 s. It covers `halvingDoubling` on 2,048 ranks. */
export const MAX_TRIAL_TRANSFERS = 50_000;

/** B per chunk. */
const TRIAL_CHUNK = 1e12;

export const trialTime = (network: Network, schedule: WrittenSchedule): number =>
  simulateFlow(network, schedule, TRIAL_CHUNK * schedule.nChunks).time;

export const isClearlyShorter = (time: number, other: number): boolean => time * (1 + 1e-6) < other;
