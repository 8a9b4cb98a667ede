/** Puts stand-ins for commands, such as `sbatch`, on the PATH. */
import { chmodSync } from 'node:fs';
import path from 'node:path';

/** Calls `use` while these files of the folder are commands. */
export async function withCommands<T>(folder: string, names: readonly string[], use: () => Promise<T>): Promise<T> {
  for (const name of names) chmodSync(path.join(folder, name), 0o755);
  const { PATH } = process.env;
  process.env.PATH = `${folder}:${PATH}`;
  try {
    return await use();
  } finally {
    process.env.PATH = PATH;
  }
}
