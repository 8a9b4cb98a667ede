/**
 * An export splits a transfer whose chunks are not adjacent in the buffer, or are too many for one send, and gives all
 * parts the same `order`. This joins them again, so that the import has the transfers, and the time, of the original.
 */
import type { Step } from './program.ts';

export interface ImportedTransfer {
  readonly order: Step['order'];
  readonly copies: boolean;
  readonly chunk: number;
  readonly src: number;
  readonly dst: number;
  count: number;
}

type Steps = readonly (readonly ImportedTransfer[])[];

/** Renumbers the chunks so that each joined transfer has consecutive ones. If that is impossible, as after edits, nothing changes. */
export function joinParts(steps: Steps, nChunks: number): Steps {
  const joined = steps.map(groupParts);
  const transfers = joined.flat();
  if (transfers.every((parts) => parts.length === 1)) return steps;
  const numberOf = consecutiveNumbers(transfers.map(chunksOf), nChunks);
  if (!numberOf) return steps;
  return joined.map((step) =>
    step.map((parts) => ({ ...parts[0], chunk: numberOf[parts[0].chunk], count: chunksOf(parts).length })),
  );
}

function groupParts(step: readonly ImportedTransfer[]): readonly (readonly ImportedTransfer[])[] {
  const groups = new Map<string | number, ImportedTransfer[]>();
  for (const [nth, part] of step.entries()) {
    const { order, copies, src, dst } = part;
    const key = order ? `${order.step} ${order.index} ${copies} ${src} ${dst}` : nth;
    groups.set(key, [...(groups.get(key) ?? []), part]);
  }
  return [...groups.values()];
}

const chunksOf = (parts: readonly ImportedTransfer[]): readonly number[] =>
  parts.flatMap(({ chunk, count }) => Array.from({ length: count }, (_, i) => chunk + i));

/** A new number for each chunk, under which every one of `runs` counts up by one; `undefined` if there is none. */
function consecutiveNumbers(runs: readonly (readonly number[])[], nChunks: number): Int32Array | undefined {
  const next = new Int32Array(nChunks).fill(-1);
  const previous = new Int32Array(nChunks).fill(-1);
  for (const run of runs) {
    for (let i = 1; i < run.length; i++) {
      const [before, after] = [run[i - 1], run[i]];
      if (next[before] === after) continue;
      if (next[before] >= 0 || previous[after] >= 0) return undefined;
      next[before] = after;
      previous[after] = before;
    }
  }
  const numberOf = new Int32Array(nChunks);
  let nNumbered = 0;
  for (let first = 0; first < nChunks; first++) {
    if (previous[first] >= 0) continue;
    for (let chunk = first; chunk >= 0; chunk = next[chunk]) numberOf[chunk] = nNumbered++;
  }
  // Chunks that follow each other in a cycle have got no number.
  return nNumbered === nChunks ? numberOf : undefined;
}
