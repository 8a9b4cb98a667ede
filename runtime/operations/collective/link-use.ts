/** Counts how the run of a point uses each link, for its explanation and its timeline. */
import type { Network } from '../../api/network.ts';
import type { Schedule } from '../../api/schedule.ts';
import { createLinksOf } from '../../collectives/schedule/cable-traffic.ts';
import type { Arranged } from '../../networks/arrange/arrange.ts';
import { payloadTimes, utilizationOf } from '../../networks/routing/utilization.ts';
import { trafficOnFabric } from '../network/link-traffic.ts';
import { flowsPerStep } from './busiest-link.ts';
import type { Winner } from './prepare-collective.ts';

/** Counting more transfers takes longer than simulating them by their symmetry. */
const MAX_COUNTED = 5_000_000;

/** The fields of `LinkUse` per link, with the numbers of the file. Unknown ones are absent. */
export interface LinkColumns {
  readonly bytes?: Float64Array;
  readonly utilization?: Float64Array;
  readonly messagesPerStep?: Int32Array;
  /** 1 or 0. */
  readonly isEveryStep?: Int32Array;
}

/** For a placed job, the whole network. */
export const cablesOfWinner = ({ onFabric, collective }: Winner): Network => onFabric?.cables ?? collective.network;

/** `time` and `linkBusy` are results of the run, in s. */
export function countLinkUse(winner: Winner, time: number, linkBusy: Float64Array | undefined): LinkColumns {
  const counted = countTraffic(winner, time, linkBusy);
  // A fault changes the capacity of its link, which only the engine follows.
  const busy = winner.onFabric?.faults.length
    ? linkBusy
    : counted.bytes && payloadTimes(cablesOfWinner(winner), counted.bytes);
  return { ...counted, utilization: busy?.map((seconds) => utilizationOf(seconds, time)) };
}

function countTraffic(winner: Winner, time: number, linkBusy: Float64Array | undefined): LinkColumns {
  const { onFabric, collective, candidate, protocol } = winner;
  if (onFabric) {
    const traffic = trafficOnFabric(onFabric, time);
    if (!traffic.ok) return {};
    return { bytes: traffic.value.bytes, messagesPerStep: flowsPerStep(onFabric.cables, onFabric.jobs) };
  }
  const { network, engine, size } = collective;
  const runnable = collective.runnableOf(candidate);
  if (!runnable.ok) return {};
  if (runnable.value.nTransfers <= MAX_COUNTED)
    return countSteps(collective.orderOf(candidate), runnable.value.schedule, size);
  const hasOverheads = protocol || engine.hasLibraryCosts || engine.listsMessages;
  return hasOverheads ? {} : { bytes: linkBusy?.map((busy, link) => busy * network.bandwidth[link]) };
}

function countSteps({ network, links }: Arranged, schedule: Schedule, size: number): LinkColumns {
  const nLinks = (links ?? network.from).length;
  const chunks = new Float64Array(nLinks);
  const nMessages = new Int32Array(nLinks);
  const inStep = new Int32Array(nLinks);
  const lastStep = new Int32Array(nLinks).fill(-1);
  const messagesPerStep = new Int32Array(nLinks);
  const linksOf = createLinksOf(network, schedule);
  for (let step = 0; step < schedule.nSteps; step++) {
    const add = (_chunk: number, from: number, to: number, count = 1, via = -1): void => {
      for (const own of linksOf(from, to, via)) {
        const link = links?.[own] ?? own;
        chunks[link] += count;
        nMessages[link]++;
        inStep[link] = lastStep[link] === step ? inStep[link] + 1 : 1;
        lastStep[link] = step;
        messagesPerStep[link] = Math.max(messagesPerStep[link], inStep[link]);
      }
    };
    schedule.emit(step, { reduce: add, copy: add });
  }
  return {
    bytes: chunks.map((count) => count && (count * size) / schedule.nChunks),
    messagesPerStep,
    isEveryStep: nMessages.map((count, link) => Number(count > 0 && count === messagesPerStep[link] * schedule.nSteps)),
  };
}
