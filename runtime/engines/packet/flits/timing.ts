/**
 * Durations in cycles. A cycle is the time of a flit on the fastest link. Delays are rounded to whole cycles. A router needs at least two:
 * one to allocate a channel and one to allocate the crossbar.
 */
import type { Network } from '../../../api/network.ts';
import type { Clock } from '../clock.ts';
import type { PacketOptions } from '../options.ts';
import type { Ports } from './ports.ts';

export interface Timing {
  /** Ticks. */
  readonly cycle: number;
  /** Per buffer: cycles from the crossbar or the sending interface until a flit is in it, or at its rank. */
  readonly forth: Float64Array;
  /** Per buffer: cycles from the allocation of the crossbar for a stored flit until the previous router can reuse its space. */
  readonly back: Float64Array;
  /** Per buffer: cycles between two flits that are sent to it, at least 1. */
  readonly period: Float64Array;
  /** Cycles from the arrival of a head at the front of a channel until it requests the next channel. */
  readonly routing: number;
}

/** Cycles of the routers in the paper, without a stage for routing: link traversal, channel allocation, crossbar allocation. */
const PIPELINE = 3;

export function planTiming(
  { bandwidth, latency }: Network,
  ports: Ports,
  clock: Clock,
  { routerDelay, creditDelay, interfaceDelay }: PacketOptions,
): Timing {
  const { nLinks, senders, receivers, nBuffers, inputOf } = ports;
  const cycle = clock.shortestFlit;
  const cycles = (seconds: number): number => Math.round(clock.delay(seconds) / cycle);
  const router = Math.min(cycles(routerDelay), PIPELINE);
  const credit = cycles(creditDelay);
  const wire = cycles(interfaceDelay);
  const forth = new Float64Array(nBuffers);
  const back = new Float64Array(nBuffers);
  const period = new Float64Array(nBuffers).fill(1);
  for (let link = 0; link < nLinks; link++) {
    // Rounded up, so that signals are not faster than the latency of the cable.
    const length = Math.ceil(clock.delay(latency[link]) / cycle);
    const isLast = inputOf[link] < 0;
    period[link] = clock.flitOn(bandwidth[link]) / cycle;
    // On a slower link, a flit has arrived when all of its bytes have.
    forth[link] = period[link] - 1 + (isLast ? length + 2 : Math.max(2, length + router - 1));
    back[link] = length + credit + 1;
  }
  forth.fill(wire + 2, receivers);
  back.fill(wire + credit + 1, receivers);
  forth.fill(Math.max(1, wire + router - 2), senders, receivers);
  back.fill(wire + 1, senders, receivers);
  return {
    cycle,
    forth,
    back,
    period,
    routing: Math.max(0, cycles(routerDelay) - PIPELINE),
  };
}
