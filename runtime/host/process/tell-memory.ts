/** Tells checks and runs how much memory this machine has, or the container or job in which they are. */
import { totalmem } from 'node:os';
import { useMemoryOfMachine } from '../../base/numbers/machine-memory.ts';

export function tellMemory(): void {
  let bytes: number | undefined;
  useMemoryOfMachine(() => {
    bytes ??= Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
    return bytes;
  });
}
