/** A Python that starts at once, for tests whose subject is not its process. All files share the servers of `warm_python.py`. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

let folder: string | undefined;
/** By the module that each has imported. */
const servers = new Map<string, ChildProcess>();

/** The path of a command for `SYNCLINE_PYTHON`. */
export const warmPython = (): Promise<string> => commandWith('torch');

/** The same for scripts with `torch.optim`, whose first optimizer takes as long as the import of PyTorch. */
export const warmPythonWithOptimizers = (): Promise<string> => commandWith('torch._dynamo');

async function commandWith(module: string): Promise<string> {
  folder ??= mkdtempSync(path.join(tmpdir(), 'syncline-python-'));
  const command = path.join(folder, `python-${module}`);
  if (servers.has(module)) return command;
  const python = process.env.SYNCLINE_PYTHON ?? 'python3';
  const args = [path.resolve('test/torch/warm_python.py'), path.join(folder, module)];
  const words = [python, '-S', ...args].map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  writeFileSync(command, `#!/bin/sh\nexec ${words.join(' ')} "$@"\n`, { mode: 0o755 });
  const child = spawn(python, ['-u', '-B', ...args, '--serve', module], { stdio: ['pipe', 'pipe', 'inherit'] });
  servers.set(module, child);
  await once(child.stdout, 'readable');
  return command;
}

after('the warm Python ends', () => {
  for (const server of servers.values()) server.kill();
  if (folder) rmSync(folder, { recursive: true, force: true });
});
