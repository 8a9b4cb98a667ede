/**
 * Turns time goals into ratios within one run. A row without a peer states its goal in seconds on a nominal machine, and
 * is compared with a fixed computation that runs on the present machine just before.
 */
import { execFileSync } from 'node:child_process';

/** Allocation, hashing, branches and memory accesses, like the product. Prints its shortest processor time in s. */
const COMPUTATION = `
const times = [];
for (let round = 0; round < 4; round++) {
  const before = process.cpuUsage();
  let x = 1;
  const random = () => (x = (Math.imul(x, 1664525) + 1013904223) >>> 0) >>> 10;
  const items = Array.from({ length: 30000 }, () => ({ key: 'k' + random(), value: random() }));
  const byKey = new Map(JSON.parse(JSON.stringify(items)).sort((a, b) => a.value - b.value).map((one) => [one.key, one]));
  const table = new Float64Array(2 ** 20);
  for (let i = 0; i < 2e6; i++) table[random() >>> 2] += byKey.size;
  const { user, system } = process.cpuUsage(before);
  times.push((user + system) / 1e6);
}
console.log(Math.min(...times));`;

/** s that the computation takes on the nominal machine. */
const NOMINAL = 0.22;
/** ms after which it is measured again, because the speed of a shared machine drifts. */
const VALID = 60_000;

let last: { readonly at: number; readonly seconds: number } | undefined;

/** The goal on this machine, for a goal in any unit of time on the nominal machine. Blocks for a second, so call it between measurements. */
export function onThisMachine(goal: number): number {
  if (!last || performance.now() - last.at > VALID) {
    const seconds = Number(execFileSync(process.execPath, ['-e', COMPUTATION], { encoding: 'utf8' }));
    last = { at: performance.now(), seconds };
  }
  return (goal * last.seconds) / NOMINAL;
}
