/** Runs the command line on files in a temporary, trusted folder. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { FailureRecord, SummaryRecord } from '../../runtime/api/run.ts';
import { createTrustStore, trustFile } from '../../runtime/host/plugins/trust-store.ts';
import { bundle } from '../bundles.ts';
import { warmPython } from './warm-python.ts';

/**
 * The folder is deleted after the tests of the surrounding `describe`. Tests of signals and crashes of Python, or of its
 * start, need `ownPython`.
 */
export function trustedFolder(files: Readonly<Record<string, string>>, { ownPython = false } = {}) {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'syncline-torch ')));
  const [config, cache, temporary] = ['config', 'cache', 'tmp'].map((name) => path.join(folder, name));
  const env: NodeJS.ProcessEnv = { ...process.env, XDG_CONFIG_HOME: config, SYNCLINE_CACHE: cache, TMPDIR: temporary };
  const write = (name: string, text: string): void => writeFileSync(path.join(folder, name), text);
  mkdirSync(temporary);
  createTrustStore(trustFile(env)).trust(folder);
  for (const [name, text] of Object.entries(files)) write(name, text);
  before(async () => {
    if (!ownPython) env.SYNCLINE_PYTHON = await warmPython();
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  const start = (...args: string[]) => spawn(process.execPath, [bundle('cli.cjs'), ...args], { cwd: folder, env });
  async function run(...args: string[]) {
    const child = start('run', ...args, '--format', 'jsonl');
    const [stdout, stderr] = [child.stdout, child.stderr].map(async (stream) => (await stream.toArray()).join(''));
    const [code] = await once(child, 'close');
    const lines = (await stdout).split('\n').filter((line) => /^{"type":"(summary|failure)"/.test(line));
    const records = lines.map((line) => JSON.parse(line) as SummaryRecord | FailureRecord);
    const of = (name: string) => records.filter(({ experiment }) => experiment === name);
    return {
      code: code as number,
      stderr: await stderr,
      lines,
      summaries: (name: string) => of(name).filter((record) => record.type === 'summary'),
      failures: (name: string) => of(name).filter((record) => record.type === 'failure'),
    };
  }
  return { folder, temporary, env, write, start, run };
}
