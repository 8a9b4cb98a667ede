/** A run in which everything takes k times as long takes k times as long, so rounding errors must decide nothing. */

import { assertNear, trainEach } from '../../bodies/methods/run-file.ts';

const DECLARATIONS = `compressor half { result = v  bits = 16 * dimension  addsUp = true }
optimizer impatient(k: real) {
  schedule dataflow
  state a = x
  state b = x
  b = half(average(half(a + 0 * worker), among: 3, deadline: k * 3 s, only: vector([1, 0, 0, 1]))) + 0
  b = receive(x, from: (worker + 1) mod workers)
  a = half(average(half(a + 0 * worker), delay: 1, deadline: k * 33 ms)) + 0
  if step mod 4 == 0 { a = gradientAt(a) }
}
optimizer pushing {
  state a = x
  state b = x
  a = receive(a, from: (worker + 2) mod workers)
  a = receive(a, from: (worker + 4) mod workers)
  if step mod 2 == 0 { b = push(x) }
  x = gradientAt(b)
  if step mod 4 == 0 { a = gradientAt(a) }
}`;

const FACTORS = [1, 3, 5, 7, 11, 13];

/** In `optimizer` and `network`, `rule` is the factor. */
async function assertScales(optimizer: string, network: string, metric: string): Promise<void> {
  const line = `train quadratic([1, 1, 1, 1]) with ${optimizer}
    across workers(6, computeTime: exponential(rule * 200 ms), gradient: rule * 120 MB) on ${network} for 12 steps`;
  const runs = await trainEach(DECLARATIONS, line, FACTORS.map(String));
  for (const [k, factor] of FACTORS.entries())
    assertNear(runs[k].metrics[metric]! / factor, runs[0].metrics[metric], `${metric} at the factor ${factor}`, 1e-9);
}

describe('rounding errors of the clock', () => {
  it('do not decide whether a deadline stops a worker that waits for a download', () =>
    assertScales(
      'impatient(rule)',
      `linkFault(fullyConnected(6, bandwidth: 1 GB/s, interfaces: 2), from: 1, to: 2, speed: 0.1, after: rule * 0.4 s)
        using parameterServer`,
      'elapsedTime',
    ));

  it('do not decide which of two simultaneous messages a worker has waited for', () =>
    assertScales(
      'pushing',
      `weakLink(leafSpine(2, 3, 2, bandwidth: 1 GB/s, spineBandwidth: 200 MB/s), from: 1, to: 6, speed: 0.2, after: rule * 0.9 s)`,
      'exposedCommunication',
    ));
});
