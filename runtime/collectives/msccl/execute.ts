/**
 * Executes an MSCCL program on contributions instead of numbers, to find deadlocks and the result at each rank. A send does not wait for
 * its receiver, because GPUs have buffers; all other waits are those of the program.
 */

import { buffersOf, isSummed } from './buffers.ts';
import { errorAt, type Place, type Program, STEP_TYPES, type Step, type ThreadBlock } from './program.ts';

/** The content of a buffer position: a sum of the rank's own contribution and of received data. */
export interface Value {
  /** The part of the message to which it belongs. */
  readonly chunk: number;
  /** How often it contains the contribution of each rank. */
  readonly counts: Uint16Array;
  /** The terms of the sum at this rank: `OWN`, or indices of moves. */
  readonly parts: readonly number[];
  /** The step that wrote it, and the first step that made a contribution count twice. */
  readonly writer?: Step;
  readonly doubled?: Step;
}

export const OWN = -1;

/** A chunk that is sent from one rank to another. The chunks of a message are consecutive. */
export interface Move {
  readonly message: number;
  readonly chunk: number;
  readonly src: number;
  readonly dst: number;
  /** The terms of the sent value at its source. */
  readonly parts: readonly number[];
  readonly isComplete: boolean;
  readonly step: Step;
}

export interface Outcome {
  readonly moves: readonly Move[];
  /** The output buffer of each rank. */
  readonly results: readonly (readonly (Value | undefined)[])[];
}

interface Connection {
  readonly receiver: ThreadBlock | undefined;
  readonly sent: (readonly Value[])[];
  nReceived: number;
}

/** By the sending and by the receiving thread block. */
interface Connections {
  readonly from: ReadonlyMap<ThreadBlock, Connection>;
  readonly into: ReadonlyMap<ThreadBlock, Connection>;
}

/**
 * With `areSendsLate`, a thread block sends only if no other can continue. Sums that are sent too early are then detected.
 * @throws FileError for a deadlock
 */
export function execute(program: Program, inPlace: boolean, areSendsLate = false): Outcome {
  const { nRanks, blocks } = program;
  const moves: Move[] = [];
  const buffers = Array.from({ length: nRanks }, (_, rank) => buffersOf(program, rank));
  const startOf = (rank: number, { buffer, offset }: Place): number =>
    offset + (inPlace && (buffer === 'i' || buffer === 'o') ? buffers[rank].inPlaceOffset[buffer] : 0);
  const memory = buffers.map(({ input }, rank) =>
    initialMemory(rank, nRanks, input, startOf(rank, { buffer: 'i', offset: 0 })),
  );
  const cellsAt = (rank: number, { buffer }: Place): (Value | undefined)[] =>
    memory[rank][inPlace && buffer === 'o' ? 'i' : buffer];
  const connections = connectionsOf(program);
  const done = new Map<ThreadBlock, number>(blocks.map((block) => [block, 0]));
  const waitingFor = new Map<ThreadBlock, Set<ThreadBlock>>(blocks.map((block) => [block, new Set()]));
  const byId = Array.from({ length: nRanks }, (_, rank) => blocks.filter((block) => block.rank === rank));
  let nMessages = 0;

  const run = (block: ThreadBlock, step: Step): boolean => {
    const { receives, reduces, writes, sends } = STEP_TYPES[step.type];
    if (step.after) {
      const other = byId[block.rank][step.after.block];
      if (!other?.steps[step.after.step]) {
        throw errorAt(
          step,
          `there is no step ${step.after.step} of thread block ${step.after.block}, which it waits for`,
        );
      }
      if (done.get(other)! <= step.after.step) {
        waitingFor.get(other)!.add(block);
        return false;
      }
    }
    const incoming = receives ? connections.into.get(block) : undefined;
    const message = incoming?.sent[incoming.nReceived];
    if (receives && (!incoming || !message)) return false;
    if (incoming && message) {
      incoming.nReceived++;
      if (message.length !== step.count)
        throw errorAt(step, `GPU ${block.receive} sends ${message.length} chunks, found a step for ${step.count}`);
    }
    const read = (place: Place, i: number): Value => {
      const value = cellsAt(block.rank, place)[startOf(block.rank, place) + i];
      if (value) return value;
      throw errorAt(
        step,
        `GPU ${block.rank} reads chunk ${place.offset + i} of \`${place.buffer}\` before it is written`,
      );
    };
    const values = Array.from({ length: step.count }, (_, i): Value => {
      const first = message ? message[i] : read(step.source, i);
      return reduces ? sum(first, read(message ? step.source : step.target, i), step) : first;
    });
    if (writes) {
      const cells = cellsAt(block.rank, step.target);
      for (const [i, value] of values.entries())
        cells[startOf(block.rank, step.target) + i] = { ...value, writer: step };
    }
    if (sends) {
      const sent = values.map((value): Value => {
        const isComplete = !isSummed(program) || value.counts.every((times) => times === 1);
        const { chunk, parts } = value;
        moves.push({ message: nMessages, chunk, src: block.rank, dst: block.send, parts, isComplete, step });
        return { ...value, parts: [moves.length - 1] };
      });
      nMessages++;
      connections.from.get(block)!.sent.push(sent);
    }
    return true;
  };

  /** Thread blocks that may be able to continue, and those whose next step is a send that may be delayed. */
  const ready = new Set(blocks);
  const sending = new Set<ThreadBlock>();
  const advance = (block: ThreadBlock, maySend: boolean): void => {
    let isAllowed = maySend;
    for (let next = done.get(block)!; next < block.steps.length; next++) {
      const { sends } = STEP_TYPES[block.steps[next].type];
      if (sends && !isAllowed) {
        sending.add(block);
        return;
      }
      if (!run(block, block.steps[next])) return;
      done.set(block, next + 1);
      if (sends) {
        const { receiver } = connections.from.get(block)!;
        if (receiver) ready.add(receiver);
        isAllowed = !areSendsLate;
      }
      for (const other of waitingFor.get(block)!) ready.add(other);
      waitingFor.get(block)!.clear();
    }
  };
  while (ready.size + sending.size > 0) {
    const [block] = ready.size > 0 ? ready : sending;
    const maySend = !areSendsLate || ready.size === 0;
    ready.delete(block);
    sending.delete(block);
    advance(block, maySend);
  }
  const stuck = blocks.filter((block) => done.get(block)! < block.steps.length);
  if (stuck.length > 0) throw deadlock(stuck, (block) => done.get(block)!, byId);
  checkAllReceived(connections);
  const start = { buffer: 'o', offset: 0 };
  const results = buffers.map(({ output }, rank) =>
    output.map((_, i) => cellsAt(rank, start)[startOf(rank, start) + i]),
  );
  return { moves, results };
}

/** By buffer and position. */
function initialMemory(
  rank: number,
  nRanks: number,
  input: readonly number[],
  offset: number,
): Record<string, (Value | undefined)[]> {
  const counts = new Uint16Array(nRanks);
  counts[rank] = 1;
  return {
    i: [...new Array<undefined>(offset), ...input.map((chunk) => ({ chunk, counts, parts: [OWN] }))],
    o: [],
    s: [],
  };
}

function sum(a: Value, b: Value, step: Step): Value {
  if (a.chunk !== b.chunk)
    throw errorAt(step, `expected two sums of one chunk, found sums of chunks ${b.chunk} and ${a.chunk}`);
  const counts = a.counts.map((times, rank) => times + b.counts[rank]);
  const doubled = a.doubled ?? b.doubled ?? (counts.some((times) => times > 1) ? step : undefined);
  return { chunk: a.chunk, counts, parts: [...b.parts, ...a.parts], ...(doubled && { doubled }) };
}

/** By source, destination and channel, for which at most one thread block sends, and one receives. */
function connectionsOf({ blocks }: Program): Connections {
  const receivers = new Map<string, ThreadBlock>();
  for (const block of blocks) {
    const { rank, receive, channel, steps } = block;
    const key = `${receive} ${rank} ${channel}`;
    if (receive < 0 || steps.length === 0) continue;
    if (receivers.has(key)) throw twoBlocks(block, `receive from GPU ${receive}`);
    receivers.set(key, block);
  }
  const senders = new Set<string>();
  const from = new Map<ThreadBlock, Connection>();
  const into = new Map<ThreadBlock, Connection>();
  for (const block of blocks) {
    const { rank, send, channel, steps } = block;
    const key = `${rank} ${send} ${channel}`;
    if (send < 0 || steps.length === 0) continue;
    if (senders.has(key)) throw twoBlocks(block, `send to GPU ${send}`);
    senders.add(key);
    const receiver = receivers.get(key);
    const connection = { receiver, sent: [], nReceived: 0 };
    from.set(block, connection);
    if (receiver) into.set(receiver, connection);
  }
  return { from, into };
}

const twoBlocks = ({ rank, channel, steps }: ThreadBlock, what: string): Error =>
  errorAt(steps[0], `two thread blocks of GPU ${rank} ${what} on channel ${channel}`);

/** Follows the dependencies until they form a cycle, or lead to a message that is never sent. */
function deadlock(
  stuck: readonly ThreadBlock[],
  nextOf: (block: ThreadBlock) => number,
  byId: readonly (readonly ThreadBlock[])[],
): Error {
  const seen: ThreadBlock[] = [];
  let block = stuck[0];
  while (!seen.includes(block)) {
    seen.push(block);
    const step = block.steps[nextOf(block)];
    const { rank, receive, channel } = block;
    const before = step.after && byId[rank][step.after.block];
    const isHeld = before && step.after && nextOf(before) <= step.after.step;
    const next = isHeld
      ? before
      : stuck.find((one) => one.rank === receive && one.send === rank && one.channel === channel);
    if (!next) {
      const message = `GPU ${rank} waits forever for a message from GPU ${receive} on channel ${channel}`;
      return errorAt(step, message, `GPU ${receive} sends fewer messages on it than GPU ${rank} receives`);
    }
    block = next;
  }
  const circle = seen.slice(seen.indexOf(block));
  const steps = circle.map((one) => one.steps[nextOf(one)]);
  const ranks = [...new Set(circle.map(({ rank }) => rank))].join(', ');
  const others = steps.slice(1).map(({ line }) => line);
  const where = others.length > 0 ? `, with those on line ${others.slice(0, 4).join(', ')}` : '';
  return errorAt(
    steps[0],
    `deadlock: thread blocks wait for each other at this step of GPU ${circle[0].rank}${where}`,
    `check the order of steps on GPU ${ranks}`,
  );
}

function checkAllReceived({ from }: Connections): void {
  for (const [{ rank, send, channel, steps }, connection] of from) {
    if (connection.nReceived === connection.sent.length) continue;
    const sending = steps.filter(({ type }) => STEP_TYPES[type].sends);
    throw errorAt(
      sending[connection.nReceived],
      `GPU ${send} never receives what GPU ${rank} sends it here on channel ${channel}`,
    );
  }
}
