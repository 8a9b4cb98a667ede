/**
 * ResNet-18 with `vectors: device` beside a loop with `torch.optim`, in processor time and peak memory of all processes:
 * `node --import tsx test/bench/device-vectors.ts`, on Linux after a build. `SYNCLINE_PYTHON` names a Python with PyTorch.
 */
import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { createTrustStore, trustFile } from '../../runtime/host/plugins/trust-store.ts';
import { diloco } from '../../runtime/plugins/optimizers/diloco.ts';
import { judge } from './goals.ts';

interface Usage {
  readonly seconds: number;
  readonly node: number;
  readonly bytes: number;
}

const PYTHON = process.env.SYNCLINE_PYTHON ?? 'python3';
/** s per step */
const NODE_GOAL = 0.02;
/** As in `device-vectors.py`. The first round allocates the state, and the last step only starts a report. */
const STEPS = 15;
const MEASURED_STEPS = STEPS - 3;
const ROUNDS = '(adam(1e-4), momentum(0.7, nesterov: true), period: 2)';
/** The goals are multiples of the peer. */
const ROWS = [
  { name: 'Adam', method: 'adam(1e-4)', peer: 'adam', time: 1.25, memory: 1.5 },
  { name: 'DiLoCo', method: `diloco${ROUNDS}`, peer: 'diloco', time: 1.25, memory: 1.5 },
  { name: 'DiLoCo as a body', method: `outerSteps${ROUNDS}`, peer: 'diloco', memory: 2 },
];

async function compare(folder: string): Promise<void> {
  const env = {
    ...process.env,
    OMP_NUM_THREADS: '1',
    XDG_CONFIG_HOME: folder,
    SYNCLINE_CACHE: path.join(folder, 'cache'),
  };
  createTrustStore(trustFile(env)).trust(folder);
  for (const name of ['device-vectors.py', 'torch-resnet.py'])
    copyFileSync(`test/bench/${name}`, path.join(folder, name));

  /** A shared machine changes its speed by 40 % within a minute, so both programs run at the same time on one core. */
  async function measure(...command: string[]): Promise<Usage> {
    const { stderr } = await promisify(execFile)('taskset', ['-c', firstCore(), ...command], { cwd: folder, env });
    const totals = [...stderr.matchAll(/usage (\{.*\})/g)].map(([, json]) => JSON.parse(json) as Usage);
    const first = totals[1];
    const last = totals[(STEPS - 1) / 2];
    if (!last) throw new Error(stderr);
    const perStep = (key: keyof Usage): number => (last[key] - first[key]) / MEASURED_STEPS;
    return { seconds: perStep('seconds'), node: perStep('node'), bytes: last.bytes };
  }

  console.log(row('ResNet-18, batch 32, 4 workers', 'Syncline', 'torch.optim', 'goal'));
  for (const { name, method, peer, time, memory } of ROWS) {
    const experiment = `experiment e {
      train fromTorch("./device-vectors.py", measured: 2, vectors: device) with ${method} across workers(4) for ${STEPS} steps
      measure trace(every: ${STEPS})
    }`;
    writeFileSync(path.join(folder, 'e.syncline'), `${diloco.written}\n${experiment}`);
    const [own, { seconds, bytes }] = await Promise.all([
      measure(process.execPath, path.resolve('dist/cli.cjs'), 'run', 'e.syncline'),
      measure(PYTHON, 'device-vectors.py', peer),
    ]);
    report(`${name} on the device, s of Node per step`, own.node, undefined, NODE_GOAL);
    report(`${name} on the device, s per step`, own.seconds, seconds, time && time * seconds);
    report(`${name} on the device, GB`, own.bytes / 1e9, bytes / 1e9, (memory * bytes) / 1e9);
  }
}

const firstCore = (): string =>
  /Cpus_allowed_list:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0';

const row = (name: string, ...cells: string[]): string =>
  name.padEnd(52) + cells.map((cell) => cell.padStart(12)).join('');

function report(name: string, own: number, peer: number | undefined, goal: number | undefined): void {
  const cells = [own, peer, goal].map((value) => value?.toFixed(3) ?? '');
  console.log(row(name, ...cells, goal ? judge(name, own / goal) : ''));
}

if (process.platform === 'linux' && spawnSync(PYTHON, ['-c', 'import torch']).status === 0) {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-bench-')));
  try {
    await compare(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
} else {
  judge('vectors on the device', undefined);
  console.log('vectors on the device are skipped, because they need Linux and PyTorch; set SYNCLINE_PYTHON');
}
