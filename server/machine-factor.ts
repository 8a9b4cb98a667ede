/** Scales estimated run times to this machine, by timing a fixed computation once. */

/**
 * ms that the computation takes on a machine where the median example takes as long as estimated.
 * `test/bench/estimates.ts --examples` prints the median ratio that remains.
 */
const NOMINAL_MS = 0.2;
/** Each round is shorter than a time slice, so other processes rarely interrupt the fastest one. */
const N_ROUNDS = 24;
const N_UPDATES = 100_000;

let factor: number | undefined;

/** The expected run time divided by the estimated one. The first call takes about 20 ms. */
export function machineFactor(): number {
  factor ??= Math.min(...Array.from({ length: N_ROUNDS }, timeOneRound)) / NOMINAL_MS;
  return factor;
}

function timeOneRound(): number {
  const table = new Float64Array(2 ** 12);
  const start = performance.now();
  update(table);
  return performance.now() - start;
}

function update(table: Float64Array): void {
  let state = 1;
  for (let i = 0; i < N_UPDATES; i++) {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    table[state >>> 20] = 0.5 * table[i & 4095] + Math.sqrt(i);
  }
}
