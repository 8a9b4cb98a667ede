/**
 * Converts the execution of an MSCCL program to a schedule. A schedule has one value per rank and chunk, while programs keep own values,
 * sums and received values in several buffers. Therefore the moves to a rank are reordered: it first sends what it needs to send of its own
 * value, then adds what belongs to the next sum that it sends, and so on until the result. Each message gets the earliest step that this
 * order allows.
 */
import type { Schedule, TransferSink } from '../../api/schedule.ts';
import { FileError } from '../../base/files/file-error.ts';
import { type Move, type Outcome, OWN } from './execute.ts';
import { type ImportedTransfer, joinParts } from './join-parts.ts';
import { errorAt, type Program } from './program.ts';

/** A value that a rank has of a chunk, while moves read it. */
interface State {
  readonly parts: readonly number[];
  /** Messages that send this value. */
  readonly readers: Set<number>;
}

/** @throws FileError for a program in which a rank has two separate sums of a chunk */
export function scheduleOf(program: Program, { moves, results }: Outcome): Schedule {
  const { nRanks, collective } = program;
  const nChunks = program.nChunks * (collective === 'allToAll' ? nRanks : 1);
  const nMessages = (moves.at(-1)?.message ?? -1) + 1;
  const order = createOrder(nMessages);
  const isCopy = new Uint8Array(moves.length);
  const cells = statesOf(
    nChunks,
    moves,
    results.map((chunks) => new Map(chunks.map((value) => [value!.chunk, value!.parts]))),
  );
  for (const states of cells.values()) {
    const written = new Set([OWN]);
    let before: readonly number[] = [OWN];
    let isChanged = false;
    let complete = order.addNode();
    for (const { parts, readers } of states) {
      const added = parts.filter((part) => !before.includes(part));
      const isAdded = before.every((part) => parts.includes(part));
      const again = added.find((part) => written.has(part)) ?? (!isAdded && added.length === 0 ? parts[0] : undefined);
      if (again !== undefined) throw twoSums(moves[again === OWN ? (before.at(-1) ?? 0) : again]);
      if (added.length > 0) {
        const [first] = added;
        const free = order.addNode();
        order.before(complete, free, 0);
        for (const part of added) {
          const { message } = moves[part];
          written.add(part);
          // A copy must be the only write of its step.
          if (isAdded || part === first) order.before(free, message, isAdded || !isChanged ? 0 : 1);
          else order.before(moves[first].message, message, 1);
        }
        if (!isAdded) isCopy[first] = 1;
        complete = order.addNode();
        for (const part of added) order.before(moves[part].message, complete, 0);
        isChanged = true;
      }
      if (readers.size > 0) {
        const free = order.addNode();
        order.before(complete, free, 0);
        for (const message of readers) {
          order.before(complete, message, isChanged ? 1 : 0);
          order.before(message, free, 0);
        }
        complete = free;
      }
      before = parts;
    }
  }
  const start = order.addNode();
  for (const { message, step } of moves)
    if (step.order) order.before(start, message, Math.min(step.order.step, nMessages));
  const steps = order.solve();
  if (!steps) throw new FileError(1, 'the partial sums of this algorithm cannot be arranged into a sequence of steps');
  const transfers = transfersByStep(moves, isCopy, steps);
  // The number of a chunk of an all-to-all is its source and destination, so it must stay.
  return emitterOf(nRanks, nChunks, collective === 'allToAll' ? transfers : joinParts(transfers, nChunks));
}

/** The successive values of each rank and chunk: growing sums while they contain its own contribution, then received values. */
function statesOf(
  nChunks: number,
  moves: readonly Move[],
  results: readonly ReadonlyMap<number, readonly number[]>[],
): ReadonlyMap<number, readonly State[]> {
  const cells = new Map<number, Map<string, State>>();
  const stateAt = (rank: number, chunk: number, parts: readonly number[]): State => {
    const cell = rank * nChunks + chunk;
    const known = cells.get(cell) ?? new Map<string, State>();
    cells.set(cell, known);
    const sorted = parts.toSorted((a, b) => a - b);
    const key = sorted.join();
    const state = known.get(key) ?? { parts: sorted, readers: new Set() };
    known.set(key, state);
    return state;
  };
  const used = new Uint8Array(moves.length);
  for (const { src, chunk, parts, message } of moves) {
    stateAt(src, chunk, parts).readers.add(message);
    for (const part of parts) if (part !== OWN) used[part] = 1;
  }
  results.forEach((chunks, rank) => {
    chunks.forEach((parts, chunk) => {
      stateAt(rank, chunk, parts);
      for (const part of parts) if (part !== OWN) used[part] = 1;
    });
  });
  const sorted = new Map<number, State[]>();
  for (const [cell, states] of cells) {
    const result = results[Math.floor(cell / nChunks)]
      .get(cell % nChunks)
      ?.toSorted((a, b) => a - b)
      .join();
    const rankOf = ({ parts }: State): number =>
      parts[0] === OWN ? parts.length : parts.join() === result ? 2e9 : 1e9;
    sorted.set(
      cell,
      [...states.values()].sort((a, b) => rankOf(a) - rankOf(b)),
    );
  }
  // Values that are never read are sent too: a second copy of a result comes last.
  moves.forEach(({ dst, chunk, isComplete, step }, move) => {
    if (used[move]) return;
    if (!isComplete)
      throw errorAt(step, `GPU ${dst} never uses the sum of chunk ${chunk} that it receives from this step`);
    const cell = dst * nChunks + chunk;
    sorted.set(cell, [...(sorted.get(cell) ?? []), { parts: [move], readers: new Set() }]);
  });
  return sorted;
}

const twoSums = ({ step, chunk, dst }: Move): Error =>
  errorAt(
    step,
    `GPU ${dst} keeps two separate partial sums of chunk ${chunk}, which can be verified but not simulated`,
    'add the received data to the local sum before sending it on',
  );

/** Computes the earliest steps of the messages `0 .. n-1` and of auxiliary nodes between them. */
function createOrder(nMessages: number) {
  const edges: { to: number; weight: number }[][] = Array.from({ length: nMessages }, () => []);
  return {
    addNode: (): number => edges.push([]) - 1,
    /** `later` must be at least `weight` steps after `earlier`. */
    before: (earlier: number, later: number, weight: number): void => {
      edges[earlier].push({ to: later, weight });
    },
    /** `undefined` if the constraints have a cycle. */
    solve: (): Int32Array | undefined => {
      const steps = new Int32Array(edges.length);
      const isQueued = new Uint8Array(edges.length).fill(1);
      const queue = Array.from(edges.keys());
      for (let i = 0; i < queue.length; i++) {
        const node = queue[i];
        isQueued[node] = 0;
        if (steps[node] > 2 * nMessages) return undefined;
        for (const { to, weight } of edges[node]) {
          if (steps[node] + weight <= steps[to]) continue;
          steps[to] = steps[node] + weight;
          if (isQueued[to]) continue;
          isQueued[to] = 1;
          queue.push(to);
        }
      }
      return steps.subarray(0, nMessages);
    },
  };
}

function transfersByStep(moves: readonly Move[], isCopy: Uint8Array, steps: Int32Array): ImportedTransfer[][] {
  const byStep: ImportedTransfer[][] = [];
  moves.forEach(({ message, chunk, src, dst, step: { order } }, i) => {
    byStep[steps[message]] ??= [];
    const step = byStep[steps[message]];
    const last = step.at(-1);
    const copies = isCopy[i] === 1;
    const goesOn = i > 0 && moves[i - 1].message === message && last?.copies === copies;
    if (last && goesOn && last.chunk + last.count === chunk) last.count++;
    else step.push({ order, copies, chunk, src, dst, count: 1 });
  });
  return byStep
    .filter((step) => step !== undefined)
    .map((step) => step.sort((a, b) => (a.order?.index ?? 0) - (b.order?.index ?? 0)));
}

function emitterOf(nRanks: number, nChunks: number, steps: readonly (readonly ImportedTransfer[])[]): Schedule {
  return {
    nRanks,
    nChunks,
    nSteps: steps.length,
    stepsPerPhase: steps.length / 2,
    emit: (step: number, out: TransferSink): void => {
      for (const { copies, chunk, src, dst, count } of steps[step]) {
        if (copies) out.copy(chunk, src, dst, count);
        else out.reduce(chunk, src, dst, count);
      }
    },
  };
}
