/**
 * The text of an experiment `long` that no machine finishes, for tests that cancel a run. Only its second point is
 * endless. Sweeps run from coarse to fine, so at least a third of the points finish before it starts.
 */
export const endlessSweep = (nPoints: number): string => `experiment long {
  train quadratic([1]) with sgd(1e-12 * n) for (if n == 2 then 1e12 else 1) steps
  vary n = 1 .. ${nPoints}
  chart line(x: n, y: loss)
  expect loss <= 1
}
`;
