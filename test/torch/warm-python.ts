/** A Python that starts at once, for tests whose subject is not its process. All files share one server of `warm_python.py`. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

let folder: string | undefined;
let server: ChildProcess | undefined;

/** The path of a command for `SYNCLINE_PYTHON`. */
export async function warmPython(): Promise<string> {
  folder ??= mkdtempSync(path.join(tmpdir(), 'syncline-python-'));
  const command = path.join(folder, 'python');
  if (server) return command;
  const python = process.env.SYNCLINE_PYTHON ?? 'python3';
  const args = [path.resolve('test/torch/warm_python.py'), path.join(folder, 'socket')];
  const words = [python, '-S', ...args].map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  writeFileSync(command, `#!/bin/sh\nexec ${words.join(' ')} "$@"\n`, { mode: 0o755 });
  const child = spawn(python, ['-u', '-B', ...args], { stdio: ['pipe', 'pipe', 'inherit'] });
  server = child;
  await once(child.stdout, 'readable');
  return command;
}

after('the warm Python ends', () => {
  server?.kill();
  if (folder) rmSync(folder, { recursive: true, force: true });
});
