/** The modules that plugins load with `require`. Module hooks do not see them, and any call of a plugin can add one. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import Module, { createRequire, isBuiltin } from 'node:module';

export interface RequiredModule {
  /** The path of the module that has called `require`. */
  readonly from: string;
  readonly specifier: string;
  /** Absent, like `hash`, if it was not found, as for an optional dependency. */
  readonly file?: string;
  readonly hash?: string;
}

/** Returns a function that finds a module without executing it. It reads each file once. */
export function createModuleFinder(): (from: string, specifier: string) => RequiredModule {
  const hashes = new Map<string, string>();
  return (from, specifier) => {
    try {
      const file = createRequire(from).resolve(specifier);
      const hash = hashes.get(file) ?? createHash('sha256').update(readFileSync(file)).digest('hex');
      hashes.set(file, hash);
      return { from, specifier, file, hash };
    } catch {
      return { from, specifier };
    }
  };
}

/** To be called once per thread. The returned list grows with each new `require`. */
export function trackRequiredModules(): readonly RequiredModule[] {
  const modules: RequiredModule[] = [];
  const seen = new Set<string>();
  const find = createModuleFinder();
  Module.prototype.require = new Proxy(Module.prototype.require, {
    apply(original, parent: Module | undefined, [specifier]) {
      const from = parent?.filename;
      const key = `${from}\0${specifier}`;
      if (from && typeof specifier === 'string' && !seen.has(key)) {
        // This comes first, because the bundle itself calls `require` at the first use of `isBuiltin`.
        seen.add(key);
        if (!isBuiltin(specifier)) modules.push(find(from, specifier));
      }
      return original.call(parent, specifier);
    },
  });
  return modules;
}
