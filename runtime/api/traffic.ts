/**
 * The network of a training run, as its clock sees it. The clock asks for the time of each message when it is sent:
 * for the workers that take part, and from the moment at which it starts. All times are in s.
 */
import type { Sending } from './team.ts';

export interface Traffic {
  /** The times after 0 at which the network changes, in ascending order; none if absent. */
  readonly changes?: readonly number[];
  /** Present if the run names an algorithm, and its workers are synchronous. */
  collectives?(message: CollectiveMessage): CollectiveTraffic;
  /** Messages between any two workers. Present if the run names a network. */
  direct?(sending: Sending): Transfers;
  /** Tables of the same times for the edges of the graph. Present if paths are fixed and the network never changes. */
  neighbours?(sending: Sending): NeighbourTraffic;
  /** Present if asynchronous workers reach their servers over a network. */
  server?(sending: Sending): ServerTraffic;
}

export interface Duration {
  /** Only valid if `timeFrom` is absent. */
  readonly time: number;
  /**
   * Present on a network that changes: the duration from this moment of the run on.
   * @throws an error with a message for the user if the data never arrive
   */
  readonly timeFrom?: (start: number) => number;
}

export interface CollectiveMessage {
  readonly sending: Sending;
  /** B, of an all-gather that follows each all-reduce; none if absent. */
  readonly gatheredAfter?: number;
}

/** A collective consists of consecutive reductions: one, or one per bucket. Workers are listed in ascending order. */
export interface CollectiveTraffic {
  /** The ranks that each have a share of the result, if the algorithm has servers. */
  readonly servers?: readonly number[];
  among(senders: readonly number[]): readonly Reduction[];
  /** For groups that run at the same time. `isRegular`: they divide all workers into equal, consecutive blocks. */
  inGroups(groups: readonly (readonly number[])[], isRegular: boolean): readonly (readonly Reduction[])[];
}

export interface Reduction extends Duration {
  /** Bytes sent by all ranks together. */
  readonly bytes: number;
  /** Fraction of the compute time of a gradient that remains when it can begin; 0 if it follows the computation. */
  readonly left: number;
}

export type Pair = readonly [from: number, to: number];

/** Times messages of `size` B that share the links. */
export type Transfers = (pairs: readonly Pair[], size: number) => readonly Transfer[];

/** Its duration includes the latency of its path. */
export interface Transfer extends Duration {
  readonly from: number;
  readonly to: number;
  readonly latency: number;
  /** The links of its path, and the NICs at its ends if ranks have few of them. NICs are numbered after the links. */
  readonly links: readonly number[];
}

export interface NeighbourTraffic {
  /** For each index of `Graph.neighbours`: the time of a message from that neighbour, while all workers send to all. */
  readonly together: ArrayLike<number>;
  /** The same for a message without other traffic. */
  readonly alone: ArrayLike<number>;
  /**
   * Writes to `times` the time of the message to each worker, while every worker receives one from `senders[worker]`,
   * or none if that is its own number. The two need not be neighbours.
   */
  readonly timeWith: (senders: Int32Array, times: Float64Array) => void;
}

/** A link on the route of a message. */
export interface Hop {
  readonly link: number;
  /** The fraction of the message that it carries. */
  readonly share: number;
  /** Number of links before it. Hops are sorted by depth, and those of equal depth are parallel. */
  readonly depth: number;
  /** B/s; 0 during an outage. */
  readonly bandwidth: number;
  readonly latency: number;
}

export interface ServerTraffic {
  /** A link has the same number in all phases. */
  readonly nLinks: number;
  /** By worker, server and phase: the route to the server, and back. Each of `Traffic.changes` begins a new phase. */
  readonly to: readonly (readonly (readonly (readonly Hop[])[])[])[];
  readonly back: ServerTraffic['to'];
  /** The error for a worker whose message never arrives. */
  disconnected(worker: number): Error;
}
