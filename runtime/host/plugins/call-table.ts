/**
 * A table in shared memory with the plugin call that each worker thread executes. The main thread uses it to find a
 * call that does not end, even if the worker thread is blocked.
 */
import type { Watch } from '../../sdk/validation/guard.ts';
import { PluginFault } from '../../sdk/validation/plugin-fault.ts';

export type CallTable = SharedArrayBuffer;

const SLOT_BYTES = 512;
/** Indices of the numbers in a slot; the text follows them. */
const [OWNER, CALL, IS_INSIDE, LENGTH] = [0, 1, 2, 3];
const TEXT_AT = 16;

export interface PluginCall {
  readonly slot: number;
  /** Id of the thread; 0 for a free slot. */
  readonly owner: number;
  /** Number of the call, which changes with each new call. */
  readonly call: number;
  readonly isInside: boolean;
  readonly plugin: string;
  readonly what: string;
}

export const methodKey = (plugin: string, what: string): string => `${plugin}\n${what}`;

export function createCallTable(nSlots: number): CallTable {
  return new SharedArrayBuffer(nSlots * SLOT_BYTES);
}

const numbersOf = (table: CallTable, slot: number): Int32Array => new Int32Array(table, slot * SLOT_BYTES, 4);

const textOf = (table: CallTable, slot: number): Uint8Array =>
  new Uint8Array(table, slot * SLOT_BYTES + TEXT_AT, SLOT_BYTES - TEXT_AT);

const slotCount = (table: CallTable): number => table.byteLength / SLOT_BYTES;

/**
 * Called once per thread. `whyRefused` returns why a method, given by its `methodKey`, is no longer called.
 * @throws RangeError if no slot is free.
 */
export function takeSlot(
  table: CallTable,
  threadId: number,
  whyRefused: (method: string) => string | undefined,
): Watch {
  const slot = Array.from({ length: slotCount(table) }, (_, s) => s).find(
    (s) => Atomics.compareExchange(numbersOf(table, s), OWNER, 0, threadId) === 0,
  );
  if (slot === undefined) throw new RangeError('the table of plugin calls is full');
  const numbers = numbersOf(table, slot);
  const text = textOf(table, slot);
  const encoder = new TextEncoder();
  let noted = '';
  /** Nested calls, from one plugin to another or back through the kit, count as one call. */
  let depth = 0;
  return {
    enter(plugin, what) {
      if (depth > 0) {
        depth++;
        return;
      }
      const note = methodKey(plugin, what);
      const why = whyRefused(note);
      if (why !== undefined) throw new PluginFault(why);
      if (note !== noted) Atomics.store(numbers, LENGTH, encoder.encodeInto(note, text).written);
      noted = note;
      Atomics.add(numbers, CALL, 1);
      Atomics.store(numbers, IS_INSIDE, 1);
      depth = 1;
    },
    exit() {
      depth--;
      if (depth === 0) Atomics.store(numbers, IS_INSIDE, 0);
    },
  };
}

/** The slots that have an owner. */
export function readCallTable(table: CallTable): PluginCall[] {
  return Array.from({ length: slotCount(table) }, (_, slot) => {
    const numbers = numbersOf(table, slot);
    // A copy, because decoders do not accept shared memory.
    const text = textOf(table, slot).slice(0, Atomics.load(numbers, LENGTH));
    const [plugin, what = ''] = new TextDecoder().decode(text).split('\n');
    const isInside = Atomics.load(numbers, IS_INSIDE) === 1;
    return { slot, owner: Atomics.load(numbers, OWNER), call: Atomics.load(numbers, CALL), isInside, plugin, what };
  }).filter(({ owner }) => owner !== 0);
}

/** To be called after the thread has ended. */
export function freeSlot(table: CallTable, slot: number): void {
  const numbers = numbersOf(table, slot);
  Atomics.store(numbers, IS_INSIDE, 0);
  Atomics.store(numbers, OWNER, 0);
}
