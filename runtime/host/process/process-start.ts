/** Asks a system without `/proc` when a process was created, which tells it from an earlier one with the same id. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';

/** In ms since 1970; `undefined` if the system does not say. It starts a program, and so is slow. */
export function processStartOf(pid: number): number | undefined {
  const [command, ...args] = commandFor(pid);
  try {
    const date = execFileSync(command, args, {
      encoding: 'utf8',
      env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
      stdio: ['ignore', 'pipe', 'ignore'],
      windowsHide: true,
    });
    return Date.parse(`${date.trim()} GMT`) || undefined;
  } catch {
    return undefined;
  }
}

/** Prints the date in UTC. The paths are absolute, because Windows also searches the working directory. */
function commandFor(pid: number): readonly string[] {
  if (process.platform !== 'win32') return ['/bin/ps', '-o', 'lstart=', '-p', String(pid)];
  const shell = path.join(process.env.SystemRoot ?? 'C:/Windows', 'System32/WindowsPowerShell/v1.0/powershell.exe');
  const date = `(Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CreationDate`;
  return [shell, '-NoProfile', '-Command', `${date}.ToUniversalTime().ToString('s').Replace('T', ' ')`];
}
