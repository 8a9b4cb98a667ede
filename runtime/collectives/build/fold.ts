/**
 * Reduces any number of ranks to a power of two: surplus ranks add their message to a neighbour at the start, are idle, and receive the
 * result at the end (Thakur, Rabenseifner and Gropp, section 4.5). Used by algorithms that pair ranks by the bits of their number.
 */
import type { Finding } from '../../api/issue.ts';
import type { NetworkShape } from '../../api/network.ts';
import type { TransferSink } from '../../api/schedule.ts';
import { type UnusedArguments, type Usage, unusedIf } from '../../api/usage.ts';

/** The parameter `fold` of these algorithms. */
export const FOLD_PARAM = {
  kind: 'boolean',
  doc: 'Whether to support rank counts that are not a power of two: each extra rank first sends its data to a neighbour, and gets the result from it at the end. No effect if the number of ranks is a power of two.',
  default: false,
} as const;

export interface Folding {
  /** `nCore` is the largest power of two up to the number of ranks, `nRounds` its logarithm. */
  readonly nCore: number;
  readonly nRounds: number;
  /** The ranks 1, 3, .. 2 nFolded - 1 are folded into their left neighbours. */
  readonly nFolded: number;
  /** Rank for a core number (0 .. nCore-1). The remaining ranks keep their order. */
  readonly rankOf: (core: number) => number;
}

export function foldOnto(nRanks: number): Folding {
  const nRounds = 31 - Math.clz32(nRanks);
  const nCore = 2 ** nRounds;
  const nFolded = nRanks - nCore;
  return { nCore, nRounds, nFolded, rankOf: (core) => (core < nFolded ? 2 * core : core + nFolded) };
}

/** The folded ranks add their message of `nChunks` chunks to their left neighbours. */
export function emitFold({ nFolded }: Folding, nChunks: number, out: TransferSink): void {
  for (let i = 0; i < nFolded; i++) out.reduce(0, 2 * i + 1, 2 * i, nChunks);
}

/** The folded ranks receive the result. */
export function emitUnfold({ nFolded }: Folding, nChunks: number, out: TransferSink): void {
  for (let i = 0; i < nFolded; i++) out.copy(0, 2 * i, 2 * i + 1, nChunks);
}

/** The error if the number of ranks is not a power of two and `fold` is off. */
export function needsPowerOfTwo(algorithm: string, { nRanks }: NetworkShape): readonly Finding[] {
  if (2 ** Math.round(Math.log2(nRanks)) === nRanks) return [];
  return [
    {
      code: 'algorithm/requires',
      message: `\`${algorithm}\` needs a power-of-two number of ranks, found ${nRanks}`,
      hint: 'add `fold: true`, so that the ranks beyond the largest power of two first send their data to a neighbour',
      param: 'fold',
      addArgument: { name: 'fold', text: 'true' },
    },
  ];
}

/** For `unused` of a descriptor with `FOLD_PARAM`. */
export const unusedFold = (_values: unknown, { shape, collectives }: Usage): readonly UnusedArguments[] =>
  unusedIf(
    collectives && shape ? Number.isInteger(Math.log2(shape.nRanks)) : false,
    ['fold'],
    'the number of ranks is a power of two',
    'it matters for other numbers of ranks',
  );
