/**
 * The folders whose plugins the user of this machine has allowed. They are stored in a file of the user, so that a
 * repository cannot allow its own plugins.
 */

import { readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import * as v from 'valibot';
import { isInside } from '../files/is-inside.ts';
import { replaceFile } from '../files/temporary-files.ts';

export interface TrustStore {
  /** Whether plugins of a configuration in this folder may be loaded: the folder or one of its parents is trusted. */
  isTrusted(folder: string): boolean;
  /** @throws the errors of the system, for example for a full disk; the list is then unchanged. */
  trust(folder: string): void;
  /** `false` if this folder itself was not in the list. @throws as `trust` does. */
  revoke(folder: string): boolean;
  folders(): readonly string[];
}

const schema = v.object({ folders: v.array(v.string()) });

/** `$XDG_CONFIG_HOME/syncline/trust.json`, usually below `~/.config`. */
export function trustFile(env: Readonly<Record<string, string | undefined>>): string {
  const home = env.XDG_CONFIG_HOME || (env.APPDATA ?? path.join(homedir(), '.config'));
  return path.join(home, 'syncline', 'trust.json');
}

/** A missing or invalid file means that no folder is trusted. */
export function createTrustStore(file: string): TrustStore {
  const folders = (): readonly string[] => {
    try {
      return v.parse(schema, JSON.parse(readFileSync(file, 'utf8'))).folders;
    } catch {
      return [];
    }
  };
  const write = (next: readonly string[]): void =>
    replaceFile(file, `${JSON.stringify({ folders: [...next].sort() }, null, 2)}\n`, 0o600);
  return {
    folders,
    isTrusted: (folder) => folders().some((trusted) => isInside(trusted, real(folder))),
    trust: (folder) => write([...new Set([...folders(), real(folder)])]),
    revoke(folder) {
      const before = folders();
      const after = before.filter((trusted) => trusted !== real(folder));
      if (after.length < before.length) write(after);
      return after.length < before.length;
    },
  };
}

/** Symbolic links are resolved first. */
function real(folder: string): string {
  try {
    return realpathSync(folder);
  } catch {
    return path.resolve(folder);
  }
}
