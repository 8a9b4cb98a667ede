/** The cache folder of the user on this machine, for files that can be created again. */
import { homedir } from 'node:os';
import path from 'node:path';

/** Overrides the cache folder of the system; `off` disables the cache. */
export const FOLDER_VARIABLE = 'SYNCLINE_CACHE';

/** `undefined` if the cache is disabled. */
export function cachesFolder(
  env: Readonly<Record<string, string | undefined>>,
  platform: NodeJS.Platform,
): string | undefined {
  const named = env[FOLDER_VARIABLE];
  if (named === 'off') return undefined;
  return named ? path.resolve(named) : path.join(systemFolder(env, platform), 'syncline');
}

function systemFolder(env: Readonly<Record<string, string | undefined>>, platform: NodeJS.Platform): string {
  if (platform === 'darwin') return path.join(homedir(), 'Library', 'Caches');
  if (platform === 'win32') return env.LOCALAPPDATA || path.join(homedir(), 'AppData', 'Local');
  return env.XDG_CACHE_HOME || path.join(homedir(), '.cache');
}
