/**
 * A hash of all files of the plugins of a run, and of the environment variables that they read. After a change of any,
 * stored points are not reused.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { types } from 'node:util';
import { variablesReadBy } from '../plugins/read-variables.ts';
import type { RequiredModule } from '../plugins/required-modules.ts';

/** Modules that give code access to data outside of its own files. */
const OUTSIDE =
  /['"`](?:node:)?(?:fs|child_process|cluster|dgram|dns|http|http2|https|inspector|module|net|os|process|tls|vm|worker_threads)(?:\/\w+)?['"`]/;

/**
 * `urls` locate the imported modules. Returns `undefined` if the content is not certain: a file has changed since
 * the start of the process, is missing, or uses a module that can read other data.
 */
export function contentsOf(urls: readonly string[], required: readonly RequiredModule[]): string | undefined {
  // The imports of an ES module are unknown if it was loaded with `require`.
  const { cache } = createRequire(__filename);
  if (required.some(({ file }) => file && types.isModuleNamespaceObject(cache[file]?.exports))) return undefined;
  const hash = createHash('sha256');
  const files = new Set([...urls.map((url) => fileURLToPath(url)), ...required.flatMap(({ file }) => file ?? [])]);
  try {
    for (const file of [...files].sort()) {
      // Archives and copies set the time of modification, which can be any date.
      if (statSync(file).ctimeMs >= performance.timeOrigin) return undefined;
      const text = readFileSync(file);
      const code = text.toString('latin1');
      if (OUTSIDE.test(code)) return undefined;
      hash.update(createHash('sha256').update(text).digest());
      hash.update(JSON.stringify(variablesReadBy(code)));
    }
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}
