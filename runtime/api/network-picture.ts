/**
 * Data for the network view of the editor: links as cables with their speeds, and the traffic of an algorithm. The
 * language server creates it; the view calculates the positions.
 */

import type { KindValue } from './expr.ts';
import type { Grid, Groups } from './network.ts';
import type { ShownUnit } from './report.ts';
import type { BusiestLink } from './training.ts';

export interface NetworkPicture {
  /** Name of the declaration, or the kind with its arguments. */
  readonly title: string;
  readonly nRanks: number;
  readonly nSwitches: number;
  readonly nLinks: number;
  readonly grid?: Grid;
  readonly groups?: Groups;
  /** The vertex at each place of the grid or the nodes, if these are not consecutive ranks. */
  readonly order?: readonly number[];
  /** Names of the vertices in the file, ranks first; absent if they only have numbers. */
  readonly names?: readonly string[];
  /**
   * Cable c connects the vertices `ends[2 c] < ends[2 c + 1]`. Each pair of vertices with links between them has one
   * cable.
   */
  readonly ends: readonly number[];
  /** Per cable, an index into `speeds`. */
  readonly speedOf: readonly number[];
  readonly speeds: readonly CableSpeed[];
  /** The unit in which the file writes the bandwidths, unless that is the usual one. */
  readonly shownAs?: ShownUnit;
  /** Per cable, if links have classes. */
  readonly classes?: readonly string[];
  readonly traffic?: Traffic;
  /** In the debugger: the transfers before the current statement. */
  readonly sent?: PlayedSchedule;
  /** Present if jobs are placed on some of the ranks, or share the network. `does`: the collective and its algorithm. */
  readonly jobs?: readonly { readonly name: string; readonly does?: string; readonly ranks: readonly number[] }[];
  /** The traffic of the same point with several seeds, of which `traffic` is one. */
  readonly seeds?: readonly { readonly label: string; readonly traffic: Traffic }[];
}

/** What a chart needs of a network: its cables, or also the bytes that they carry. */
export type NetworkDetail = 'cables' | 'traffic';

/** The network of a run, as its record keeps it. */
export interface RecordedNetwork
  extends Pick<NetworkPicture, 'nRanks' | 'nSwitches' | 'grid' | 'groups' | 'order' | 'ends'> {
  /** Absent if the switches only have numbers. */
  readonly switchNames?: readonly string[];
  /** The ranks on which no job is placed; absent if there are none. */
  readonly idleRanks?: readonly number[];
  /** Per cable; empty for links without a class. */
  readonly classes: readonly string[];
  /** Per cable, if some are one-way: 1 from its first end to the second, -1 in reverse, 0 for both directions. */
  readonly directions?: readonly (-1 | 0 | 1)[];
  /** Per cable, in its busier direction: B sent, and the fraction of its capacity that they use during the run. */
  readonly load?: readonly number[];
  readonly utilization?: readonly number[];
}

/** One network of a chart. */
export interface NetworkPlot
  extends Pick<RecordedNetwork, 'nRanks' | 'ends' | 'classes' | 'directions' | 'switchNames' | 'idleRanks'> {
  readonly title: string;
  /** Per vertex. Neighbors are about one unit apart, and y points down. */
  readonly points: readonly (readonly [number, number])[];
  /** Per cable, if a quantity gives the colours. */
  readonly values?: readonly number[];
}

/**
 * `forward`: B/s from the first end to the second; `back`: the other direction. 0 if there is no link; parallel links
 * are summed. `latency`: s, of the first link.
 */
export interface CableSpeed {
  readonly forward: number;
  readonly back: number;
  readonly latency: number;
}

/** Traffic of an all-reduce on each cable, relative to the size of its message. */
export interface Traffic {
  readonly algorithm: string;
  /** For each cable forward and back: bytes per byte of the message, or the busy share of a training's time. */
  readonly load: readonly number[];
  /** Like `load`: the fraction of the capacity that is used. A run supplies it if faults change the capacity. */
  readonly utilization?: readonly number[];
  /** Present for a training. `algorithm` is then its optimizer. */
  readonly busiestLink?: BusiestLink;
  /** For a training without a collective, which has no steps to play. */
  readonly isDirect?: true;
  /** The point of a run that it was counted for; absent if nothing has run. */
  readonly run?: TrafficRun;
  /** Present for a run with routes, placed ranks, link faults or a list of messages. */
  readonly flows?: CableFlows;
}

/** `job`: index into `NetworkPicture.jobs`. */
export type FlowOnCable = readonly [source: number, destination: number, job: number];

/** `counts` and `listed` have an entry for each cable forward and back. */
export interface CableFlows {
  readonly counts: readonly number[];
  /** Like `counts`: the largest number of flows in one step of the algorithm. */
  readonly perStep?: readonly number[];
  /** The first flows, ordered by job. */
  readonly listed: readonly (readonly FlowOnCable[])[];
  /** The entry of the cable of the first job that needs longest for its data. */
  readonly busiest: number;
  /** `true` if most cables of that job are about as busy, so that `busiest` does not stand out. */
  readonly isEven?: true;
  /** Per cable: the jobs that use it. */
  readonly jobsOn: readonly (readonly number[])[];
}

export interface TrafficRun {
  readonly experiment: string;
  /** `size = 1 MiB, alg = ring` */
  readonly point: string;
  readonly engine: string;
  /** B, of the message, or of all messages of a training. */
  readonly size: number;
  /** s */
  readonly time: number;
}

/** The network and the algorithm of a point, as the file writes them. */
export interface PointKinds {
  readonly experiment: string;
  readonly topology: KindValue;
  /** Absent for gossip. */
  readonly algorithm?: KindValue;
}

export interface NetworkQuestion {
  readonly uri: string;
  readonly position: { readonly line: number; readonly character: number };
  /** One of `NetworkAnswer.variants`. If absent or unknown, the first one is used. */
  readonly variant?: string;
  /** Points that have run. One of the experiment at the position is preferred to the first network. */
  readonly points?: readonly PointKinds[];
}

export interface NetworkAnswer {
  /** The networks with their algorithms at this position of the file. An experiment may have several. */
  readonly variants: readonly string[];
  readonly variant: string;
  /** The experiment at the position. */
  readonly experiment?: string;
  /** Index in `NetworkQuestion.points` of a point on this network with this algorithm. */
  readonly point?: number;
  /** Absent if there is nothing to draw. */
  readonly picture?: NetworkPicture;
  /** Says in one sentence why there is no picture, or why the network in it cannot run. */
  readonly reason?: string;
  /** The error in the text that prevents the network from being drawn. */
  readonly mistake?: NetworkMistake;
}

export interface NetworkMistake {
  /** Counts from 0. */
  readonly line: number;
  readonly message: string;
}

/** The transfers of a schedule, which the view animates. Part of the answer to `syncline/schedule`. */
export interface PlayedSchedule {
  readonly algorithm: string;
  readonly nRanks: number;
  readonly nChunks: number;
  /** Number of steps that reduce. The following steps distribute the results. */
  readonly stepsPerPhase: number;
  /** Transfers per step. All transfers of a step read the values from before the step. */
  readonly steps: readonly (readonly PlayedTransfer[])[];
  /** Paths of transfers: the vertices from the source to the destination. */
  readonly ways: readonly (readonly number[])[];
  /** Per chunk: the rank that has it at the start, and the rank that needs it at the end. If absent, all ranks do. */
  readonly first?: readonly number[];
  readonly last?: readonly number[];
  /** `true` for an all-to-all, whose chunks are named by source and destination. */
  readonly hasPairs?: boolean;
  /** Why the result is wrong. */
  readonly mistake?: PlayedMistake;
}

export interface PlayedMistake {
  readonly message: string;
  /** The step that causes it, from 0, and a wrong chunk, if they are known. */
  readonly step?: number;
  readonly chunk?: number;
  /** The index of the faulty transfer within that step. */
  readonly transfer?: number;
}

/**
 * `adds`: 1 to reduce, 0 to copy. `chunk`, `count`: the first chunk and the number of chunks. `way`: index into `ways`.
 */
export type PlayedTransfer = readonly [adds: 0 | 1, chunk: number, count: number, way: number];

export interface ScheduleAnswer {
  readonly schedule?: PlayedSchedule;
  /** Says in one sentence why there is no schedule. */
  readonly reason?: string;
}
