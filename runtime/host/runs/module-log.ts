/**
 * The modules that the plugins of a stored run have loaded with `require`. Only the thread of a point knows them, so it
 * appends them to the input log before it sends the record.
 */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { appendPlain, readPlain } from '../files/plain-files.ts';
import { withSlashes } from '../files/with-slashes.ts';
import { createModuleFinder, type RequiredModule } from '../plugins/required-modules.ts';
import { errorOf } from '../records/records-file.ts';
import { outsideCopy } from './copy-folder.ts';
import { parseJson } from './past-run.ts';

/** Paths are relative to the project, which can move. */
const lineSchema = v.object({
  required: v.array(v.object({ from: v.string(), specifier: v.string(), hash: v.optional(v.string()) })),
});

export const isModuleLine = (line: string): boolean => line.startsWith('{"required":');

/** Without links, like the paths of modules. */
const projectOf = (log: string): string => realpathSync(path.resolve(log, '../..'));

/** Returns a function that appends the items of the growing list `modules` which are not yet in the file `log`. */
export function createModuleLogger(log: string, modules: readonly RequiredModule[]): () => void {
  let nLogged = 0;
  function append(): void {
    const root = projectOf(log);
    const required = modules.slice(nLogged).map((module) => portable(root, module));
    appendPlain(log, `${JSON.stringify({ required })}\n`);
    nLogged = modules.length;
  }
  return () => {
    if (nLogged < modules.length) errorOf(append);
  };
}

function portable(root: string, { from, specifier, hash }: RequiredModule): RequiredModule {
  const parent = outsideCopy(root, from);
  const relative = path.isAbsolute(specifier) && path.relative(path.dirname(parent), outsideCopy(root, specifier));
  return {
    from: withSlashes(path.relative(root, parent)),
    specifier: relative && !path.isAbsolute(relative) ? `./${withSlashes(relative)}` : specifier,
    hash,
  };
}

/** The name of a logged module that has another content now. Each is resolved again, because an upgrade can move it. */
export function changedModuleIn(log: string): string | undefined {
  const find = createModuleFinder();
  for (const line of new Set(readPlain(log)?.split('\n').filter(isModuleLine))) {
    const logged = parseJson(lineSchema, line);
    if (!logged) return 'the list of the modules of its plugins';
    const root = projectOf(log);
    for (const { from, specifier, hash } of logged.required) {
      const now = find(path.resolve(root, from), specifier);
      if (now.hash !== hash) return now.file ? withSlashes(path.relative(root, now.file)) : specifier;
    }
  }
  return undefined;
}
