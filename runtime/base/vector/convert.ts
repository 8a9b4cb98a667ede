/**
 * Copies numbers of 64 bits into a workspace and back. For a workspace of 32 bits, `set` would convert them one by one; here they are
 * copied as bytes to a small array of the workspace, and converted there with vector instructions.
 */
import type { Numbers } from '../../api/trained-layer.ts';
import { memoryOfKernels } from './load-kernels.ts';

/** Numbers of 64 bits that are converted at once. They fit into the fastest cache. */
const AT_ONCE = 2048;
/** Fewer numbers are converted faster by `set`. */
const FEWEST = 32;

/** The length that `stage` needs in a workspace. */
export const STAGING_LENGTH = 2 * AT_ONCE;

/** `to.set(from, at)`. `to` and `stage` are in a workspace. */
export function copyIn(from: Float64Array, to: Numbers, stage: Numbers, at = 0): void {
  const { kernels } = memoryOfKernels();
  if (!kernels || to.BYTES_PER_ELEMENT === 8 || from.length < FEWEST) {
    to.set(from, at);
    return;
  }
  const wide = wideOf(stage);
  for (let done = 0; done < from.length; done += AT_ONCE) {
    const part = from.length <= AT_ONCE ? from : from.subarray(done, done + AT_ONCE);
    wide.set(part);
    kernels.narrow(wide.byteOffset, to.byteOffset + 4 * (at + done), part.length);
  }
}

/** `to.set(from)`. `from` and `stage` are in a workspace. */
export function copyOut(from: Numbers, to: Float64Array, stage: Numbers): void {
  const { kernels } = memoryOfKernels();
  if (!kernels || from.BYTES_PER_ELEMENT === 8 || from.length < FEWEST) {
    to.set(from);
    return;
  }
  const wide = wideOf(stage);
  for (let done = 0; done < from.length; done += AT_ONCE) {
    const n = Math.min(AT_ONCE, from.length - done);
    kernels.widen(from.byteOffset + 4 * done, wide.byteOffset, n);
    to.set(n === AT_ONCE ? wide : wide.subarray(0, n), done);
  }
}

const views = new WeakMap<Numbers, Float64Array>();

function wideOf(stage: Numbers): Float64Array {
  const known = views.get(stage);
  if (known) return known;
  const view = new Float64Array(stage.buffer, stage.byteOffset, AT_ONCE);
  views.set(stage, view);
  return view;
}
