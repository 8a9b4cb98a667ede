/**
 * Whether a kernel may replace a function of `Math`. The kernels have the bits of Node on x64. Other engines, and builds
 * with fused multiply-add as on ARM, can round differently, and their stored runs must stay repeatable.
 */
import { scratchMemory, scratchPointer } from './scratch.ts';

type Name = 'exp' | 'tanh';

/** Arguments at which implementations have special cases. */
const SPECIAL = [0, 5e-324, 2 ** -55, 3e-9, 4e-9, 1e-5, 1, 19, 22, 709.7, 710, 730, 745, 746, Infinity, Number.NaN];
const N_PROBES = 4096;

const verdicts: Record<Name, { probed?: (x: number) => number; isEqual: boolean }> = {
  exp: { probed: undefined, isEqual: false },
  tanh: { probed: undefined, isEqual: false },
};

/** Whether there is a kernel with the same bits as `Math[name]`. The first call compares them on a few thousand arguments. */
export function kernelMatchesMath(name: Name): boolean {
  const verdict = name === 'exp' ? verdicts.exp : verdicts.tanh;
  const ofEngine = name === 'exp' ? Math.exp : Math.tanh;
  if (verdict.probed !== ofEngine) {
    verdict.probed = ofEngine;
    verdict.isEqual = probe(name, ofEngine);
  }
  return verdict.isEqual;
}

function probe(name: Name, ofEngine: (x: number) => number): boolean {
  const scratch = scratchMemory();
  if (!scratch) return false;
  const { kernels, numbers } = scratch;
  // Rounding errors inside the approximation show most often halfway between the multiples of this period.
  const period = name === 'exp' ? Math.LN2 : Math.LN2 / 2;
  for (let i = 0; i < N_PROBES; i++) numbers[i] = period * ((i % 4) - 1.55 + (0.1 * i) / N_PROBES);
  numbers.set(SPECIAL.flatMap((x) => [x, -x]));
  kernels[name](scratchPointer(0), scratchPointer(N_PROBES), N_PROBES);
  for (let i = 0; i < N_PROBES; i++) if (!Object.is(numbers[N_PROBES + i], ofEngine(numbers[i]))) return false;
  return true;
}
