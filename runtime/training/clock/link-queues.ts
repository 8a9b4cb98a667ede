/**
 * Times of messages that share links, for asynchronous training, where the pattern of messages never repeats. Each link transmits one
 * message at a time, and forwards it as soon as its first byte arrives. All links of a path are reserved when the message departs; later
 * messages use the time in which a link would wait for it.
 */

import type { State } from '../../api/method.ts';
import type { Hop } from '../../api/traffic.ts';
import { durationOver, latencyOf, phaseAt } from './phases.ts';
import { ticksOf } from './ticks.ts';

/** Limit for the remembered gaps of a link. Others are lost, as if the link was busy. */
const MOST_GAPS = 8;

/** A route for each phase of the network. */
type Routes = readonly (readonly Hop[])[];

/** Times are in ticks, and infinite for a message that never arrives. */
export interface LinkQueues {
  readonly state: State;
  /** Returns when the last byte of a message of `size` B arrives. Must be called in the order of departures. */
  send(routes: Routes, from: number, size: number): number;
  /** The duration of such a message if it does not wait for others. */
  alone(routes: Routes, from: number, size: number): number;
}

/** The ticks of a transmission, which may depend on when it begins. */
type Timer = number | ((begin: number) => number);

const ticksFrom = (timer: Timer, begin: number): number => (typeof timer === 'number' ? timer : timer(begin));
const ticksOn = ({ share, bandwidth }: Hop, size: number): number => size && ticksOf((size * share) / bandwidth);
const isDown = ({ bandwidth }: Hop): boolean => bandwidth === 0;

/** `changes`: ticks, when the phases after the first begin. */
export function createLinkQueues(nLinks: number, changes: readonly number[]): LinkQueues {
  /** Ticks, per link: the time at which it has transmitted all earlier messages. */
  const free = new Float64Array(nLinks);
  /** Ticks, per link: begin and end of times before `free` in which it transmits nothing. */
  const gaps = new Float64Array(nLinks * 2 * MOST_GAPS);

  /** Replaces a gap that is over at `now`, or else the one that is over first. */
  function addGap(link: number, begin: number, end: number, now: number): void {
    if (end <= now) return;
    let place = link * 2 * MOST_GAPS;
    for (let at = place; at < (link + 1) * 2 * MOST_GAPS; at += 2) if (gaps[at + 1] < gaps[place + 1]) place = at;
    if (end <= gaps[place + 1]) return;
    gaps[place] = begin;
    gaps[place + 1] = end;
  }
  /** The time at which a link begins to transmit a message that arrives at `head`. */
  function transmit(link: number, head: number, timer: Timer, now: number): number {
    for (let at = link * 2 * MOST_GAPS; head < free[link] && at < (link + 1) * 2 * MOST_GAPS; at += 2) {
      const to = gaps[at + 1];
      if (to < head) continue;
      const from = gaps[at];
      const begin = Math.max(head, from);
      if (begin >= free[link] || begin + ticksFrom(timer, begin) > to) continue;
      gaps[at] = begin + ticksFrom(timer, begin);
      if (begin > from) addGap(link, from, begin, now);
      return begin;
    }
    const begin = Math.max(head, free[link]);
    if (begin > free[link]) addGap(link, free[link], begin, now);
    free[link] = begin + ticksFrom(timer, begin);
    return begin;
  }
  /** A link that the route leaves in a later phase stands for the one that replaces it, at the same speed. */
  function timerOf(hop: Hop, routes: Routes, size: number): Timer {
    const ticksIn = (phase: number): number =>
      ticksOn(routes[phase].find(({ link }) => link === hop.link) ?? hop, size);
    return (begin) => durationOver(changes, begin, ticksIn);
  }
  function alone(routes: Routes, from: number, size: number): number {
    const ticksIn = (phase: number): number => Math.max(0, ...routes[phase].map((hop) => ticksOn(hop, size)));
    return ticksOf(latencyOf(routes[phaseAt(changes, from)])) + durationOver(changes, from, ticksIn);
  }
  return {
    state: { free, gaps },
    send(routes, from, size) {
      let phase = phaseAt(changes, from);
      let head = from;
      // It holds no link while it waits for a path.
      while (routes[phase].some(isDown)) {
        if (phase === changes.length) return Infinity;
        head = changes[phase++];
      }
      let tail = head;
      let nextHead = head;
      let nextTail = head;
      let depth = 0;
      for (const hop of routes[phase]) {
        if (hop.depth > depth) {
          depth = hop.depth;
          head = nextHead;
          tail = nextTail;
        }
        const timer = changes.length === 0 ? ticksOn(hop, size) : timerOf(hop, routes, size);
        const begin = transmit(hop.link, head, timer, from);
        const latency = ticksOf(hop.latency);
        nextHead = Math.max(nextHead, begin + latency);
        // An earlier, slower link delays the last byte.
        nextTail = Math.max(nextTail, tail + latency, begin + latency + ticksFrom(timer, begin));
      }
      // A change can also hit a fast link while a slower one still holds the message up.
      return phase < changes.length && nextTail > changes[phase]
        ? Math.max(nextTail, from + alone(routes, from, size))
        : nextTail;
    },
    alone,
  };
}
