/** Collects the links of a topology while its body runs: one entry per directed link, in the order of the body. */
import { MAX_LINKS } from '../api/limits.ts';
import type { Network } from '../api/network.ts';
import { BodyError } from '../base/compiler/interpreter.ts';
import { growingFloats, growingInts } from './growing.ts';
import { switchVertex } from './layout.ts';

export interface LinkColumns {
  /** Ranks from 0, switches from -1 downwards. */
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly bandwidth: Float64Array;
  readonly latency: Float64Array;
  /** Sparse: only links with a class have an entry. */
  readonly linkClass: readonly (string | undefined)[];
  /** The statement that created each link. */
  readonly at: Int32Array;
}

export interface LinkList {
  add(tail: number, head: number, bandwidth: number, latency: number, at: number, linkClass?: string): void;
  /** Adds the links of a network, with its vertices numbered after the existing ones. */
  addAll(network: Network, firstRank: number, firstSwitch: number, at: number): void;
  length(): number;
  finish(): LinkColumns;
}

export function createLinks(): LinkList {
  const from = growingInts();
  const to = growingInts();
  const bandwidth = growingFloats();
  const latency = growingFloats();
  const places = growingInts();
  const linkClass: string[] = [];
  const checkLength = (length: number, at: number): void => {
    if (length > MAX_LINKS) throw tooLarge(at, `${MAX_LINKS.toLocaleString('en')} directed links`);
  };
  const push: LinkList['add'] = (tail, head, speed, delay, at, className) => {
    if (className) linkClass[from.length] = className;
    from.push(tail);
    to.push(head);
    bandwidth.push(speed);
    latency.push(delay);
    places.push(at);
  };
  return {
    add: (tail, head, speed, delay, at, className) => {
      checkLength(from.length + 1, at);
      push(tail, head, speed, delay, at, className);
    },
    addAll: (network, firstRank, firstSwitch, at) => {
      const { nRanks } = network.shape;
      const moved = (vertex: number): number =>
        vertex < nRanks ? vertex + firstRank : switchVertex(vertex - nRanks + firstSwitch);
      checkLength(from.length + network.from.length, at);
      for (let i = 0; i < network.from.length; i++) {
        push(
          moved(network.from[i]),
          moved(network.to[i]),
          network.bandwidth[i],
          network.latency[i],
          at,
          network.linkClass?.[i],
        );
      }
    },
    length: () => from.length,
    finish: () => ({
      from: from.finish(),
      to: to.finish(),
      bandwidth: bandwidth.finish(),
      latency: latency.finish(),
      linkClass,
      at: places.finish(),
    }),
  };
}

export function tooLarge(at: number, most: string): BodyError {
  return new BodyError('topology/too-large', at, `expected at most ${most}, found more`, 'use fewer nodes');
}
