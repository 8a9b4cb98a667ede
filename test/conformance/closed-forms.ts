/**
 * Formulas for the steps per phase and the bytes of every algorithm, as in its documentation. Schedules are compared
 * with them on every network. Bytes are in units of the message size, summed over all messages.
 */
import type { NetworkShape } from '../../runtime/api/network.ts';
import type { Values } from './small-values.ts';

export interface ClosedForm {
  /** `undefined` if no formula is known; then only the bytes are compared. */
  readonly stepsPerPhase: number | undefined;
  /** `undefined` if the bytes depend on more than the shape. */
  readonly bytes: number | undefined;
}

/** The minimum: each of n - 1 ranks sends its data once and receives the result once. */
const least = (n: number) => 2 * (n - 1);
const log2 = (n: number) => Math.ceil(Math.log2(n));
const sum = (items: readonly number[]) => items.reduce((a, b) => a + b, 0);
const sides = ({ grid }: NetworkShape) => grid!.dims;

/** For folded algorithms: the ranks in pairs, and those that wait. */
function folded(n: number) {
  const nRounds = Math.floor(Math.log2(n));
  return { nRounds, nCore: 2 ** nRounds, nFolded: n - 2 ** nRounds, folds: n > 2 ** nRounds ? 1 : 0 };
}

function levels(shape: NetworkShape, group: number): readonly number[] {
  if (group > 0) return [shape.nRanks / group, group];
  return shape.grid?.dims ?? [shape.nRanks / shape.groups!.size, shape.groups!.size];
}

/** By name. An algorithm without an entry fails its conformance test. */
export const CLOSED_FORMS: Readonly<Record<string, (shape: NetworkShape, values: Values) => ClosedForm>> = {
  ring: ({ nRanks: n }) => ({ stepsPerPhase: n - 1, bytes: least(n) }),
  bidirectionalRing: ({ nRanks: n }) => ({ stepsPerPhase: n - 1, bytes: least(n) }),
  ring2d: (shape) => {
    const [r, c] = sides(shape);
    return { stepsPerPhase: r - 1 + c - 1, bytes: r * least(c) + c * least(r) };
  },
  hierarchical: (shape, { group }) => ({
    stepsPerPhase: sum(levels(shape, group as number).map((side) => side - 1)),
    bytes: least(shape.nRanks),
  }),
  bucket: (shape) => ({ stepsPerPhase: sum(sides(shape).map((side) => side - 1)), bytes: least(shape.nRanks) }),
  swing: ({ nRanks: n }) => ({ stepsPerPhase: log2(n), bytes: least(n) }),
  binomialTree: ({ nRanks: n }) => ({ stepsPerPhase: log2(n), bytes: least(n) }),
  doubleBinaryTree: ({ nRanks: n }) => ({ stepsPerPhase: undefined, bytes: least(n) }),
  recursiveDoubling: ({ nRanks: n }) => {
    const { nRounds, nCore, nFolded, folds } = folded(n);
    return { stepsPerPhase: nRounds / 2 + folds, bytes: nCore * nRounds + 2 * nFolded };
  },
  halvingDoubling: ({ nRanks: n }) => {
    const { nRounds, nCore, nFolded, folds } = folded(n);
    return { stepsPerPhase: nRounds + folds, bytes: least(nCore) + 2 * nFolded };
  },
  hdrm: ({ nRanks: n }) => ({ stepsPerPhase: log2(n), bytes: least(n) }),
  chain: ({ nRanks: n }, { chunks }) => ({
    stepsPerPhase: n > 1 ? n - 2 + (chunks as number) : 0,
    bytes: least(n),
  }),
  bruck: ({ nRanks: n }) => ({ stepsPerPhase: log2(n), bytes: least(n) }),
  direct: ({ nRanks: n }) => ({ stepsPerPhase: n > 1 ? 1 : 0, bytes: least(n) }),
  parameterServer: ({ nRanks: n }) => ({ stepsPerPhase: n > 1 ? 1 : 0, bytes: least(n) }),
  // Every rank sends its message once and receives the result once; with several switches, so do the switches. With
  // `sums: fromRank`, each sum is sent to the switch again.
  inSwitch: ({ nRanks: n, nSwitches }, { sums }) => ({
    stepsPerPhase: undefined,
    bytes: n === 1 ? 0 : nSwitches === 1 ? 2 * n + (sums === 'fromRank' ? 1 : 0) : undefined,
  }),
  // In each of m nodes, every rank sends its message and one rank gets the sum; the result goes to the switch and to
  // the others.
  nvlsTree: ({ nRanks: n, groups }) => ({
    stepsPerPhase: undefined,
    bytes: 2 * n + n / groups!.size + 2 * (n / groups!.size - 1),
  }),
  // Its chunks take two different ways; its own test has the time.
  nvlsChain: () => ({ stepsPerPhase: undefined, bytes: undefined }),
  // The values of the selected algorithm.
  nccl: () => ({ stepsPerPhase: undefined, bytes: undefined }),
  perCollective: ({ nRanks: n }) => ({ stepsPerPhase: n - 1, bytes: least(n) }),
  best: ({ nRanks: n }) => ({ stepsPerPhase: n - 1, bytes: least(n) }),
  multipath: ({ nRanks: n }) => ({ stepsPerPhase: n > 1 ? 1 : 0, bytes: least(n) }),
  treePacking: ({ nRanks: n }) => ({ stepsPerPhase: undefined, bytes: least(n) }),
  tto: ({ nRanks: n }) => ({ stepsPerPhase: undefined, bytes: least(n) }),
  synthesized: ({ nRanks: n }) => ({ stepsPerPhase: undefined, bytes: least(n) }),
  multitree: ({ nRanks: n }) => ({ stepsPerPhase: undefined, bytes: least(n) }),
  // The samples are programs in which all ranks send their message to all others in one step.
  fromMsccl: ({ nRanks: n }) => ({ stepsPerPhase: 0.5, bytes: n * (n - 1) }),
};
