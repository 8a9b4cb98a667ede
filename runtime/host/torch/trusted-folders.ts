/** Which folders may run Python code: the same that may load plugins. */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { isInside } from '../files/is-inside.ts';
import type { TrustStore } from '../plugins/trust-store.ts';

/** An editor with workspace trust. `folders` are paths. */
export interface Workspace {
  readonly isTrusted: boolean;
  readonly folders: readonly string[];
}

/** Returns what the user has to do to trust a folder, or `undefined` if it is trusted. */
export function howToTrust(store: TrustStore, workspace?: Workspace): (folder: string) => string | undefined {
  return (folder) => {
    if (workspace?.isTrusted === false) return 'trust this workspace to run it';
    if (workspace?.folders.some((one) => isInside(real(one), real(folder))) || store.isTrusted(folder))
      return undefined;
    const command = `run \`syncline trust ${/^[\w./:\\-]+$/.test(folder) ? folder : `"${folder}"`}\` to allow it`;
    return workspace ? `add the folder to the workspace, or ${command}` : command;
  };
}

function real(folder: string): string {
  try {
    return realpathSync(folder);
  } catch {
    return path.resolve(folder);
  }
}
