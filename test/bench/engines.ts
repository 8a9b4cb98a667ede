/** The flit engine and dense traffic on a fabric, beside the commit before their optimization, with the same results. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { judge } from './goals.ts';
import { releasedBuild } from './released-build.ts';

const PEER = 'e4844ecf';
const FILE = 'out/bench-engines.syncline';

const CASES = [
  {
    name: 'MultiTree on 8x8, flits, 2 MB',
    goal: 2,
    lines: `allreduce 2 MB on torus(8, 8, bandwidth: 16 GB/s, latency: 150 ns, interfaces: 4) using multitree(rule: paper)
      fidelity packet(flowControl: message, sharing: flit, prioritized: true, buffer: 5088 B)`,
  },
  {
    name: 'skewed all-to-all on 128 ranks',
    goal: 3,
    lines: `sendrecv [(k div 127, (k div 127 + 1 + k mod 127) mod 128, (1 + (k * k * 7919) mod 100003) * 100 B) for k in 0 ..< 128 * 127]
      on leafSpine(8, 16, 8, bandwidth: 400 Gbps) using direct
      routes ecmp`,
  },
];

function run(folder: string): { readonly seconds: number; readonly result: number } {
  const start = performance.now();
  const command = [`${folder}/cli.cjs`, 'run', FILE, '--format', 'json', '--jobs', '1'];
  const report = execFileSync(process.execPath, command, {
    env: { ...process.env, SYNCLINE_CACHE: 'off' },
    stdio: 'pipe',
  });
  return { seconds: (performance.now() - start) / 1000, result: JSON.parse(String(report)).rows[0].time };
}

const released = releasedBuild(PEER);
if (released) {
  mkdirSync('out', { recursive: true });
  for (const { name, goal, lines } of CASES) {
    writeFileSync(FILE, `experiment measured {\n${lines}\n}\n`);
    const before = run(released);
    const now = run('dist');
    assert.equal(now.result, before.result, name);
    const speedup = before.seconds / now.seconds;
    const found = `${now.seconds.toFixed(1)} s, ${speedup.toFixed(1)} times as fast as ${PEER}`;
    console.log(`${name}: ${found}, goal ${goal}  ${judge(name, goal / speedup)}`);
  }
}
