/** Registers the module hooks of plugins with the API that this version of Node supports. */
import Module from 'node:module';
import { fileURLToPath } from 'node:url';
import type { HooksData } from './hooks-data.ts';

type Hook = (target: string, context: { readonly conditions?: Iterable<string> }, next: Next) => unknown;
type Next = (target: string, context: object) => unknown;

/** The type declarations are for Node 20, which lacks this function. */
interface SynchronousHooks {
  registerHooks(hooks: Record<'resolve' | 'load', Hook>): void;
}

/** The first version of Node that warns about `register`. */
const DEPRECATED_IN = 26;

/** `url`: of `module-hooks.mjs` or its bundle. */
export function registerHooks(url: string, data: HooksData): void {
  if (Number.parseInt(process.versions.node, 10) < DEPRECATED_IN) {
    Module.register(url, { data, transferList: [data.port] });
    return;
  }
  const { initialize, resolve, load } = Module.createRequire(url)(fileURLToPath(url));
  initialize(data);
  (Module as unknown as SynchronousHooks).registerHooks({ resolve: onlyImports(resolve), load: onlyImports(load) });
}

/** Unlike `register`, `registerHooks` also intercepts `require`, whose files must stay CommonJS. */
function onlyImports(hook: Hook): Hook {
  return (target, context, next) =>
    new Set(context.conditions).has('require') ? next(target, context) : hook(target, context, next);
}
