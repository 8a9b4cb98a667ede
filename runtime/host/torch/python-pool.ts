/** The Python processes of one command. Each runs one point at a time, and starts again after a crash. */
import path from 'node:path';
import { type Placement, SINGLE_PROCESS } from './placement.ts';
import {
  type PythonOptions,
  type PythonProcess,
  type PythonReply,
  type PythonRequest,
  startPython,
} from './python-process.ts';

export interface PythonSlot {
  /** The file for its weights and gradients. */
  readonly vector: string;
  /** Requests are answered in their order. */
  ask(request: PythonRequest): Promise<PythonReply>;
  /** The device operations that a checkpoint of its current run would contain; `undefined` if it writes none. */
  position?: number;
}

interface Slot extends PythonSlot {
  child?: PythonProcess;
  last: Promise<unknown>;
  owner?: object;
}

export interface PythonPool {
  /** The process that describes models, and runs the first point. */
  first(): PythonSlot;
  /** Begins an experiment. The other processes of the last one end, because they may be on other devices. */
  place(placement: Placement): void;
  /** The process that only this owner uses, until it is released. */
  slotOf(owner: object): PythonSlot;
  release(owner: object): void;
  /** The sum of the positions of all slots. */
  position(): number;
  /** Resolves when the processes have written their checkpoints and ended. */
  close(): Promise<unknown>;
}

export function createPythonPool(
  options: Omit<PythonOptions, 'folder' | 'vector' | 'env'>,
  privateFolder: () => string,
): PythonPool {
  const slots: Slot[] = [];
  let placement = SINGLE_PROCESS;
  let closing: Promise<unknown> | undefined;
  let nCreated = 0;

  function addSlot(): Slot {
    const folder = privateFolder();
    const vector = path.join(folder, `vector${nCreated++}`);
    const env = placement.environments[slots.length % placement.environments.length];
    const slot: Slot = {
      vector,
      last: Promise.resolve(),
      ask(request) {
        const replied = slot.last.then(() => {
          if (closing) return { error: { message: 'Python was stopped' } };
          if (!slot.child || slot.child.hasEnded()) slot.child = startPython({ ...options, folder, vector, env });
          return slot.child.ask({ ...request, threads: placement.threads });
        });
        slot.last = replied.catch(() => {});
        return replied;
      },
    };
    slots.push(slot);
    return slot;
  }
  const first = (): Slot => slots[0] ?? addSlot();

  return {
    first,
    place(next) {
      placement = next;
      for (const { child } of slots.splice(1)) child?.kill();
      first().owner = undefined;
    },
    slotOf(owner) {
      if (placement.environments.length === 1) return first();
      const slot = slots.find((one) => one.owner === owner) ?? slots.find((one) => !one.owner) ?? addSlot();
      slot.owner = owner;
      return slot;
    },
    release(owner) {
      const slot = slots.find((one) => one.owner === owner);
      // Its last request may still write to the vector.
      void slot?.last.then(() => {
        if (slot.owner === owner) slot.owner = undefined;
      });
    },
    position: () => slots.reduce((sum, { position = 0 }) => sum + position, 0),
    close() {
      closing ??= Promise.all(
        slots.map(({ child, position }) => (position === undefined ? child?.kill() : child?.finish())),
      );
      return closing;
    },
  };
}
