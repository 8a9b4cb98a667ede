/** Numbers the chunks of an all-to-all by source and destination, because MSCCL's buffers are ordered by them. */
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { splitAtPairs } from '../schedule/pack-pairs.ts';

/** No transfer of the result has chunks of two pairs. `undefined` if the pairs exchange different amounts. */
export function inPairs(schedule: Schedule): Schedule | undefined {
  const found = schedule.byPairs ?? followSlots(schedule);
  if (!found) return undefined;
  const emit: Schedule['emit'] = (step, out) => {
    const copy = splitAtPairs(found.nChunks / found.nRanks ** 2, out.copy);
    found.emit(step, { copy, reduce: copy });
  };
  return { ...found, emit };
}

/** The initial content of a cell (a chunk of a rank) is meant for the rank that receives it last. */
function followSlots({ nRanks, nChunks, nSteps, stepsPerPhase, emit }: Schedule): Schedule | undefined {
  /** Per cell: the cell in which its content began. */
  const origins = new Int32Array(nRanks * nChunks).map((_, cell) => cell);
  const destinations = origins.map((cell) => cell / nChunks);
  const steps = Array.from({ length: nSteps }, (_, step) => {
    const sent: { chunk: number; src: number; dst: number; cells: Int32Array }[] = [];
    const copy: TransferSink['copy'] = (chunk, src, dst, count = 1) =>
      sent.push({ chunk, src, dst, cells: origins.slice(src * nChunks + chunk, src * nChunks + chunk + count) });
    emit(step, { copy, reduce: copy });
    for (const { chunk, dst, cells } of sent) {
      origins.set(cells, dst * nChunks + chunk);
      for (const cell of cells) destinations[cell] = dst;
    }
    return sent;
  });
  const perPair = nChunks / nRanks;
  const counts = new Int32Array(nRanks ** 2);
  const numbers = destinations.map((destination, cell) => {
    const pair = Math.floor(cell / nChunks) * nRanks + destination;
    return pair * perPair + counts[pair]++;
  });
  if (counts.some((count) => count !== perPair)) return undefined;
  return {
    nRanks,
    nChunks: nRanks * nChunks,
    nSteps,
    stepsPerPhase,
    emit: (step, out) => {
      for (const { src, dst, cells } of steps[step]) {
        for (let first = 0, end = 1; first < cells.length; end++) {
          if (numbers[cells[end]] === numbers[cells[end - 1]] + 1) continue;
          out.copy(numbers[cells[first]], src, dst, end - first);
          first = end;
        }
      }
    },
  };
}

/** Where a rank keeps the chunks of `inPairs`: in its input, in its output, or in scratch space if it forwards them. */
export function pairPlaces({ nRanks, nChunks }: Schedule, rank: number) {
  const perPair = nChunks / nRanks ** 2;
  const scratch = new Map<number, number>();
  return {
    nScratch: (): number => scratch.size * perPair,
    placeOf(chunk: number): { readonly buffer: string; readonly offset: number } {
      const pair = Math.floor(chunk / perPair);
      const source = Math.floor(pair / nRanks);
      const at = (buffer: string, slot: number) => ({ buffer, offset: slot * perPair + (chunk % perPair) });
      if (source === rank) return at('i', pair % nRanks);
      if (pair % nRanks === rank) return at('o', source);
      if (!scratch.has(pair)) scratch.set(pair, scratch.size);
      return at('s', scratch.get(pair)!);
    },
  };
}
