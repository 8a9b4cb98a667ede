import { type CommandCost, costOf } from './command-cost.ts';
import { reportCost } from './rows.ts';

const DECLARATIONS = `topology sites(k: count) {
  node h[k]
  switch top[4]
  switch core
  for i in 0 ..< k { link h[i] <-> top[i div (k div 4)] (bandwidth: 10 Gbps, latency: 10 us) }
  for s in 0 ..< 4 { link top[s] <-> core (bandwidth: 1 Gbps, latency: 10 ms) }
}
topology clients(k: count) {
  node h[k]
  switch hub
  for i in 0 ..< k {
    link h[i] <-> hub (bandwidth: if i == 0 then 10 Gbps else (20 + (i * 37) mod 181) * 1 Mbps, latency: 10 ms)
  }
}
optimizer impatient(limit: time) { x = x - 0.01 * average(gradientAt(x), deadline: limit) }
optimizer idleServer {
  schedule dataflow
  let g = zeros()
  if worker > 0 { g = gradientAt(x) }
  x = x - 0.01 * average(g, weight: worker > 0, deadline: 200 ms)
}`;

const FAILURES = ', timeToFailure: 10 min, restart: 60 s';
const team = (n: number, more = ''): string =>
  `across workers(${n}, computeTime: lognormal(200 ms, sigma: 0.3), gradient: 4 MB${more})`;
const onSwitch = (n: number): string => `on switched(${n}, bandwidth: 10 Gbps)`;
const backups = (n: number): string => team(n, `, barrier: backupWorkers(${n / 8})`);

/** What follows `with`, for a number of workers and of steps. */
type Training = (n: number, steps: number) => string;

const TRAININGS = {
  'ring on four sites': (n, steps) => `sgd(0.01) ${team(n)} on sites(${n}) using ring for ${steps} steps`,
  'gossip on a torus': (n, steps) =>
    `gossipSgd(0.01) ${team(n)} on torus(${n > 32 ? `16, ${n / 16}` : '4, 8'}, bandwidth: 10 Gbps) for ${steps} steps`,
  'AD-PSGD on sites': (n, steps) => `adPsgd(0.01) ${team(n)} on sites(${n}) for ${32 * steps} steps`,
  'ring, deadline, failures': (n, steps) =>
    `impatient(200 ms) ${team(n, FAILURES)} ${onSwitch(n)} using ring for ${steps} steps`,
  'one-peer gossip on sites': (n, steps) =>
    `gossipSgd(0.01, peers: onePeerExponential) ${team(n)} on sites(${n}) for ${steps} steps`,
  'server, deadline, failures': (n, steps) =>
    `impatient(${200 + 2 * n} ms) ${team(n, FAILURES)} ${onSwitch(n)} using parameterServer for ${steps} steps`,
  'server, backup workers': (n, steps) =>
    `sgd(0.01) ${backups(n)} ${onSwitch(n)} using parameterServer for ${steps} steps`,
} satisfies Record<string, Training>;

const unevenClients =
  (algorithm: string): Training =>
  (n, steps) =>
    `sgd(0.01) ${backups(n)} on clients(${n}) using ${algorithm} for ${steps} steps`;

const pattern = new RegExp(process.argv[2] ?? '');

const costOfLine = (line: string): CommandCost =>
  costOf(`${DECLARATIONS}\nexperiment e { train quadratic([1, 3], noise: 0.1) with ${line} }`);

function measure(name: string, line: string): void {
  if (pattern.test(name)) reportCost(name, costOfLine(line));
}

measure('100 rounds of 320 unequal clients', unevenClients('parameterServer')(320, 100));

for (const [name, training] of Object.entries(TRAININGS)) {
  measure(`${name}, base`, training(32, 1000));
  measure(`${name}, ten times the steps`, training(32, 10_000));
  measure(`${name}, ten times the workers`, training(320, 1000));
}

for (const [name, training, steps] of [
  ['backup workers', unevenClients('parameterServer'), 100],
  ['backup workers and two servers', unevenClients('parameterServer(2)'), 10],
  ['a deadline', TRAININGS['server, deadline, failures'], 100],
] as const) {
  measure(`3,200 workers with ${name}`, training(3200, steps));
}

for (const steps of [4000, 40_000]) {
  measure(
    `${steps} steps with an idle worker`,
    `idleServer ${team(16, FAILURES)} ${onSwitch(16)} using ring for ${steps} steps`,
  );
}
