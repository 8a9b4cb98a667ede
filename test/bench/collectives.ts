/** Ordinary sweeps of collectives, and a large ring beside SimGrid, which needs g++ and Debian's `libsimgrid-dev`. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { costOf } from './command-cost.ts';
import { IS_RELEASE } from './released-build.ts';
import { reportCost } from './rows.ts';

const FOLDER = 'test/bench/collectives';
const N_RANKS = 1024;
/** B, B/s and s. */
const SIZE = 2 ** 30;
const BANDWIDTH = 25e9;
const LATENCY = 1e-6;
/** How many times as fast as SimGrid `analytic` should be. */
const SPEEDUP_GOAL = 50;

function runSimGrid(): { readonly simulated: number; readonly seconds: number } | undefined {
  const program = 'out/simgrid-ring';
  mkdirSync('out', { recursive: true });
  const { status } = spawnSync('g++', ['-O2', '-std=c++17', `${FOLDER}/simgrid-ring.cpp`, '-o', program, '-lsimgrid']);
  if (status !== 0) return undefined;
  const args = [N_RANKS, SIZE, BANDWIDTH, LATENCY].map(String);
  const [simulated, seconds] = execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).split(' ').map(Number);
  return { simulated, seconds };
}

for (const name of ['built-in', 'written']) {
  const text = readFileSync(`${FOLDER}/${name}.syncline`, 'utf8');
  reportCost(`a sweep of ${name} collectives`, costOf(text, ['run', '--jobs', '1']));
}

const peer = IS_RELEASE ? undefined : runSimGrid();
for (const engine of ['analytic', 'flow']) {
  // `test` fails unless both simulate the same time.
  const text = `experiment e {
    allreduce ${SIZE} B on ring(${N_RANKS}, bandwidth: ${BANDWIDTH} B/s, latency: ${LATENCY} s) using ring
    fidelity ${engine}
    expect ${peer ? `abs(time / (${peer.simulated} s) - 1) < 1e-6` : 'time > 0 s'}
  }`;
  // Fills the code cache.
  if (engine === 'analytic') costOf(text, ['test']);
  const goal = peer && engine === 'analytic' ? peer.seconds / SPEEDUP_GOAL : undefined;
  reportCost(`a ring of ${N_RANKS} ranks, ${engine}`, costOf(text, ['test']), {
    peers: { SimGrid: peer?.seconds },
    goal,
  });
}
