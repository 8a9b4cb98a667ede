/**
 * Collects garbage when the last change is some seconds ago. Node collects only when the heap is full, so after a workspace is opened half of
 * it stays garbage. A collection takes 30 ms or more, which would delay an answer while the user types. The extension starts the server
 * with a small heap for new objects (`engine-flags.json`), because Node does not always return that memory.
 */
import v8 from 'node:v8';
import { runInNewContext } from 'node:vm';

/** ms without a change. */
const REST = 5_000;
/** Bytes; the heap must have grown by this much since the last collection. */
const GROWN = 8e6;
/** V8 returns memory to the system at the third collection in a row. */
const ROUNDS = 3;
/** ms between two of them. V8 only shrinks the heap for new objects if it has measured a time with few of them. */
const PAUSE = 1_000;

export interface Memory {
  heapBytes(): number;
  /** `compacts`: also moves live objects together, which takes longer but frees partly used pages. */
  collect(compacts: boolean): void;
  /** Calls back after `wait` ms, unless the returned function is called before. */
  later(work: () => void, wait: number): () => void;
}

/** The returned function must be called at each change. */
export function createIdleCollector(memory: Memory = processMemory()): () => void {
  let forget = (): void => {};
  let kept = 0;
  // With pauses, so that a key waits for one collection at most, and cancels the others.
  const collect = (nLeft: number): void => {
    memory.collect(nLeft === ROUNDS);
    if (nLeft > 1) forget = memory.later(() => collect(nLeft - 1), PAUSE);
    else kept = memory.heapBytes();
  };
  const rest = (): void => {
    if (memory.heapBytes() - kept >= GROWN) collect(ROUNDS);
  };
  return () => {
    forget();
    forget = memory.later(rest, REST);
  };
}

function processMemory(): Memory {
  v8.setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc');
  // Otherwise the compiled code that the server caches would only fit processes that start with this option.
  v8.setFlagsFromString('--no-expose-gc');
  return {
    heapBytes: () => process.memoryUsage().heapUsed,
    collect(compacts) {
      if (compacts) v8.setFlagsFromString('--compact-on-every-full-gc');
      collect();
      if (compacts) v8.setFlagsFromString('--no-compact-on-every-full-gc');
    },
    later: (work, wait) => {
      const timer = setTimeout(work, wait).unref();
      return () => clearTimeout(timer);
    },
  };
}
