/**
 * Writes a schedule into typed arrays, in the order of steps: 25 bytes per transfer. The schedule is emitted twice, first to count its transfers,
 * which is faster than growing the arrays. Nothing is checked; `proveAllReduce` must run before.
 */
import type { Schedule, Transfers } from '../../api/schedule.ts';
import { type Batch, readSteps } from './read-steps.ts';
import { countSteps, TransferCounter } from './transfer-counter.ts';

const COLUMNS = ['step', 'src', 'dst', 'chunk', 'count', 'op', 'path'] as const;

/** Transfers are numbered in the order in which the steps emit them. */
export function writeOut(schedule: Schedule, nTransfers = countTransfers(schedule)): Transfers {
  const column = () => new Int32Array(nTransfers);
  const list = {
    // A count that V8 stores as a double would spread to other fields, and discard the optimized code of the engines.
    nTransfers: nTransfers | 0,
    step: column(),
    src: column(),
    dst: column(),
    chunk: column(),
    count: column(),
    op: new Uint8Array(nTransfers),
    path: column(),
  };
  let after: Int32Array | undefined;
  let written = 0;
  readSteps(schedule, 0, schedule.nSteps, {
    take: (batch) => {
      const first = written;
      written += batch.length;
      if (written > nTransfers) return;
      for (const name of COLUMNS) list[name].set(batch[name].subarray(0, batch.length), first);
      if (!after && hasAfter(batch)) after = column().fill(-1);
      after?.set(batch.after.subarray(0, batch.length), first);
    },
  });
  if (written !== nTransfers) {
    throw new Error(`expected the same ${nTransfers} transfers each time the schedule is emitted, found ${written}`);
  }
  return after ? { ...list, after } : list;
}

function hasAfter({ after, length }: Batch): boolean {
  for (let i = 0; i < length; i++) if (after[i] >= 0) return true;
  return false;
}

export interface Traffic {
  readonly nTransfers: number;
  /** Chunks in the transfers that ranks send; a transfer can have several. Those of switches do not count. */
  readonly nChunksSent: number;
}

/** Of all steps. For symmetric schedules, only the transfers of rank 0 are emitted and counted. */
export function countTraffic(schedule: Schedule): Traffic {
  const { nRanks, nSteps, symmetry } = schedule;
  if (!symmetry) {
    const { nTransfers, nChunksSent } = countSteps(schedule);
    return { nTransfers, nChunksSent };
  }
  const counter = new TransferCounter(nRanks, true);
  readSteps({ emit: (step, out) => symmetry.emitAtZero(step, out) }, 0, nSteps, counter);
  return { nTransfers: nRanks * counter.nTransfers, nChunksSent: nRanks * counter.nChunksSent };
}

export const countTransfers = (schedule: Schedule): number => countTraffic(schedule).nTransfers;
