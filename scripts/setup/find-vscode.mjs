// Finds the command of a desktop VS Code that can open a window on this machine.
import { existsSync } from 'node:fs';
import path from 'node:path';

const COMMANDS = ['code', 'code-insiders', 'codium'];
/** The installer for macOS does not add the command to the PATH. */
const MACOS_FOLDER = '/Applications/Visual Studio Code.app/Contents/Resources/app/bin';

/** @param {{ env: Record<string, string | undefined>, platform: string }} system */
export function findVsCode({ env, platform } = process, exists = existsSync) {
  if (env.SYNCLINE_VSCODE) return env.SYNCLINE_VSCODE;
  if (platform === 'linux' && !env.DISPLAY && !env.WAYLAND_DISPLAY) return undefined;
  const { delimiter, join, isAbsolute } = platform === 'win32' ? path.win32 : path.posix;
  // The command of a remote window ignores the option that loads an extension from a folder.
  const folders = (env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !folder.endsWith('remote-cli'));
  if (platform === 'darwin') folders.push(MACOS_FOLDER);
  const names = COMMANDS.map((name) => (platform === 'win32' ? `${name}.cmd` : name));
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find((file) => exists(file));
}

/** Arguments for `spawnSync`. On Windows the command is a batch file, which only a shell can start. */
export function launchCommand(program, args) {
  if (process.platform !== 'win32') return [program, args, { stdio: 'inherit' }];
  return [[program, ...args].map((part) => `"${part}"`).join(' '), [], { stdio: 'inherit', shell: true }];
}
