/** Measures `syncline run` on a text, with all processes that it starts. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

export interface CommandCost {
  /** Processor time, of the command and its runner together. */
  readonly seconds: number;
  /** Peak resident memory of the larger process. */
  readonly megabytes: number;
}

const REPORTER = `if (require('node:worker_threads').isMainThread) process.on('exit', () => {
  const { userCPUTime, maxRSS } = process.resourceUsage();
  require('node:fs').appendFileSync(process.env.USAGE, JSON.stringify([userCPUTime / 1e6, maxRSS / 1024]) + '\\n');
});`;

/** `dist`: the folder of the bundles. The cache of results is off. */
export function costOfRun(dist: string, text: string, flags: readonly string[] = []): CommandCost {
  const folder = mkdtempSync(path.join(tmpdir(), 'command-cost-'));
  const [file, reporter, usage] = ['study.syncline', 'reporter.cjs', 'usage'].map((name) => path.join(folder, name));
  try {
    writeFileSync(file, text);
    writeFileSync(reporter, REPORTER);
    const options = `--require ${JSON.stringify(reporter)}`;
    const env = { ...process.env, SYNCLINE_CACHE: 'off', USAGE: usage, NODE_OPTIONS: options };
    execFileSync(process.execPath, [path.join(dist, 'cli.cjs'), 'run', file, ...flags], { env, stdio: 'pipe' });
    const processes = readFileSync(usage, 'utf8')
      .trim()
      .split('\n')
      .map((line): readonly number[] => JSON.parse(line));
    return {
      seconds: processes.reduce((sum, [seconds]) => sum + seconds, 0),
      megabytes: Math.max(...processes.map(([, megabytes]) => megabytes)),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
