/**
 * Runs every algorithm of the catalog on three networks with 4,096 ranks and 64 MiB: `node --import tsx test/bench/large.ts
 * [ALGORITHM...]`. A run must take at most ten seconds of processor time and 1 GB, or be refused within a second.
 * Each run has a separate process, as in `run.ts`.
 */
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { hasDefaults } from '../../runtime/sdk/testing/with-defaults.ts';
import { judge } from './goals.ts';
import { onThisMachine } from './reference.ts';
import { measured } from './run-large.ts';

const LINK = 'bandwidth: 16 GB/s, latency: 150 ns';
const NETWORKS = {
  torus: `torus(64, 64, ${LINK})`,
  superpod: 'superpod(512, bandwidth: 450 GB/s, latency: 150 ns, networkBandwidth: 400 Gbps, networkLatency: 1 us)',
  'fat-tree': `fatTree(16, levels: 3, ${LINK})`,
};
/** Seconds of processor time on the nominal machine, and MB. */
const MOST = { run: 10, refusal: 1, memory: 1000 };

const algorithms = process.argv.length > 2 ? process.argv.slice(2) : namesOfAll();
console.log(`${'4,096 ranks, 64 MiB'.padEnd(20)}${'on'.padEnd(10)}${'processor'.padStart(10)}${'memory'.padStart(9)}`);
for (const algorithm of algorithms) {
  for (const [label, network] of Object.entries(NETWORKS)) {
    if (algorithm === 'multitree' && label === 'torus') continue; // In `large-schedules.ts`.
    const { seconds, megabytes, time, refusal } = measured(`allreduce 64 MiB on ${network} using ${algorithm}`);
    const most = onThisMachine(refusal ? MOST.refusal : MOST.run);
    const verdict = judge(`${algorithm} on 4,096 ranks, ${label}`, Math.max(seconds / most, megabytes / MOST.memory));
    const found = refusal ? `refused: ${refusal}` : `${(1000 * time!).toPrecision(4)} ms`;
    const cost = `${seconds.toFixed(2).padStart(8)} s${megabytes.toFixed(0).padStart(6)} MB`;
    console.log(`${algorithm.padEnd(20)}${label.padEnd(10)}${cost}  ${verdict.padEnd(6)}  ${found}`);
  }
}

function namesOfAll(): readonly string[] {
  return builtinCatalog.kinds
    .filter((kind) => kind.category === 'algorithm' && hasDefaults(kind))
    .map(({ name }) => name);
}
