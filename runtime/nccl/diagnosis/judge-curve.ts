/**
 * Judges measured times against those of a sound machine, as an expert does: first the rate of the largest messages,
 * then the latency of the smallest, then the sizes between them. Sound machines differ little in the first, and much in
 * the others.
 */
import { boundOf } from '../model/bound.ts';
import { type Change, type Curve, changed, mean, timeWith, transferShares, upperMedian } from './curve.ts';

export interface Judgement {
  /** Which messages are slow; absent if none are. */
  readonly slow?: 'large' | 'small' | 'middle';
  /** Whether the largest messages are faster than the machine allows. */
  readonly exceeds: boolean;
  /** Whether any message is large enough to tell a rate. */
  readonly tellsRate: boolean;
  /** Measured over expected time: of the largest messages, and of the smallest if there are small ones. */
  readonly large: number;
  readonly small?: number;
  /** Indices of the points that are slow. */
  readonly slowPoints: readonly number[];
  /** Mean deviation: 0.1 for 10 %. That of the sizes from 64 MiB on if it is larger. */
  readonly error: number;
}

/** Factors by which sound machines exceed the expected time: where it is all transfer, and where it is all latency. */
export function rateTolerance({ collective, machine: { nodes, gpus, transport } }: Curve): number {
  // The model has seen at most two racks of NVLink; the one published log of twenty reaches 57 % of its rate.
  const isManyRacks = nodes > 2 && gpus > 16;
  return (collective === 'allReduce' ? 1.3 : 1.55) * (isManyRacks ? 1.45 : nodes > 1 && transport === 'host' ? 1.2 : 1);
}
export const latencyTolerance = ({ isTcpx }: Curve): number => (isTcpx ? 5 : 2.5);
/** Versions of NCCL differ in how soon they reach their rate. */
const MIDDLE_TOLERANCE = 2;
/** s that a process needs to start a collective on each of its GPUs, at most. */
const START_OF_A_GPU = 8e-6;
/** An all-to-all is a send and a receive for each peer. */
const START_OF_AN_EXCHANGE = 12e-6;
/** Parts of the time that are transfer: below the first a message is small, and from the second on it tells a rate. */
const SMALL = 0.1;
const TELLS_RATE = 0.25;
/** Slow sizes in a row that are no disturbance. */
const LEAST_OF_MIDDLE = 3;
const LARGE = 2 ** 26;

/** Indices of the largest messages: at most three, within a factor of four. */
export const plateauOf = ({ points }: Curve): readonly number[] =>
  [...points.keys()].slice(-3).filter((i) => 4 * points[i].size >= points[points.length - 1].size);

export function judge(curve: Curve, change?: Change): Judgement {
  const { machine, collective, points, perProcess = 1 } = curve;
  const expected = points.map(({ size }) => timeWith(curve, size, change));
  const shares = transferShares(curve, change);
  const misses = points.map(({ time }, i) => Math.log(time / expected[i]));
  const start = perProcess * (collective === 'allToAll' ? START_OF_AN_EXCHANGE : START_OF_A_GPU);
  const excess = points.map(({ time }, i) => {
    const tolerance = rateTolerance(curve) ** shares[i] * latencyTolerance(curve) ** (1 - shares[i]);
    return Math.log(time / Math.max(tolerance * expected[i], expected[i] + start));
  });
  const plateau = plateauOf(curve);
  const small = [...points.keys()].filter((i) => shares[i] < SMALL);
  const at = (indices: readonly number[], values: readonly number[]): number[] => indices.map((i) => values[i]);
  const slowPoints = [...points.keys()].filter((i) => excess[i] > 0);
  const largest = points[points.length - 1];
  // On a machine that is much slower than expected, smaller messages tell the rate too.
  const tellsRate = shares[points.length - 1] >= TELLS_RATE || largest.time > 4 * points[0].time;
  const far = slowPoints.filter((i) => misses[i] > Math.log(MIDDLE_TOLERANCE));
  const hasMiddle = far.some((i, k) => far[k + LEAST_OF_MIDDLE - 1] === i + LEAST_OF_MIDDLE - 1);
  const isSlow = {
    large: tellsRate && upperMedian(at(plateau, excess)) > 0 && mean(at(plateau, excess)) > 0,
    small: small.length > 0 && upperMedian(at(small, excess)) > 0,
    middle: hasMiddle,
  };
  const slow = (['large', 'small', 'middle'] as const).find((part) => isSlow[part]);
  const bound = boundOf(changed(machine, { ...change }), collective, largest.size);
  const deviation = (some: readonly number[]): number => (some.length > 0 ? Math.expm1(mean(some.map(Math.abs))) : 0);
  return {
    ...(slow && { slow }),
    exceeds: largest.time < 0.97 * bound,
    tellsRate,
    large: Math.exp(mean(at(plateau, misses))),
    ...(small.length > 0 && { small: Math.exp(upperMedian(at(small, misses))) }),
    slowPoints,
    error: Math.max(deviation(misses), deviation(misses.filter((_, i) => points[i].size >= LARGE))),
  };
}
