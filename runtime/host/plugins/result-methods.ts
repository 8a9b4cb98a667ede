/**
 * Functions in the result of a plugin, such as `facts(values).takesTime`. The checker gets a stub, whose call makes the
 * process compute the result again. So the process keeps no state, and replies can be cached.
 */

export interface MethodCall {
  /** The keys that lead to the function. */
  readonly path: readonly string[];
  readonly args: readonly unknown[];
}

const METHOD = '$method';

type Path = MethodCall['path'];

/** Replaces the parts of lists and plain objects for which `replace` returns a value. */
function replaced(value: unknown, replace: (part: unknown, path: Path) => unknown, path: Path = []): unknown {
  const own = replace(value, path);
  if (own !== undefined || typeof value !== 'object' || value === null) return own ?? value;
  if (Array.isArray(value)) return value.map((item, index) => replaced(item, replace, [...path, String(index)]));
  if (Object.getPrototypeOf(value) !== Object.prototype) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, replaced(part, replace, [...path, key])]));
}

export const withoutMethods = (result: unknown): unknown =>
  replaced(result, (part) => (typeof part === 'function' ? { [METHOD]: true } : undefined));

export const withStubs = (sent: unknown, call: (method: MethodCall) => unknown): unknown =>
  replaced(sent, (part, path) =>
    typeof part === 'object' && part !== null && METHOD in part
      ? (...args: unknown[]) => call({ path, args })
      : undefined,
  );

export function callMethod(result: unknown, { path, args }: MethodCall): unknown {
  const partAt = (keys: Path): unknown => keys.reduce((part, key) => Reflect.get(part as object, key), result);
  return Reflect.apply(partAt(path) as () => unknown, partAt(path.slice(0, -1)), args);
}
