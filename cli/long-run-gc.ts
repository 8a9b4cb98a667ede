/**
 * Switches the garbage collector of a command's process for a long run. Commands start with a young generation of 1 MB
 * (`scripts/build/bundles.mjs`), from which the messages of a training round would move to the old generation.
 */
import { setFlagsFromString } from 'node:v8';

/** Returns a function that restores the settings, because the compiled code that is cached at exit only fits them. */
export function tuneGcForLongRun(): () => void {
  setFlagsFromString('--semi-space-growth-factor=16');
  setFlagsFromString('--incremental-marking');
  // V8 may otherwise decide to allocate all messages in the old generation.
  setFlagsFromString('--no-allocation-site-pretenuring');
  return () => {
    setFlagsFromString('--allocation-site-pretenuring');
    setFlagsFromString('--semi-space-growth-factor=1');
    setFlagsFromString('--no-incremental-marking');
  };
}
