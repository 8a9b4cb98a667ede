/** Compares the imports, data files and plugins of a run with later ones. A file that was only moved has not changed. */
import type { RunInput } from '../../runtime/api/run-input.ts';

const isSame = (one: RunInput, other: RunInput): boolean =>
  one.role === other.role && one.text === other.text && one.hash === other.hash;

/**
 * The inputs of `before` that have other contents in `now`, or are missing there. A file that the `edited` text of the
 * experiment no longer names is only no longer used.
 */
export function changedInputs(
  before: readonly RunInput[],
  now: readonly RunInput[],
  edited?: string,
): readonly RunInput[] {
  return before.flatMap((input) => {
    const atPath = now.find(({ path }) => path === input.path);
    if (!atPath && input.role !== 'plugin' && edited?.includes(input.path) === false) return [];
    if (atPath ? isSame(input, atPath) : now.some((other) => isSame(input, other))) return [];
    // The hash of a model also changes with the modules that it imports.
    const modules = Object.entries(input.modules ?? {}).filter(
      ([path, hash]) => (atPath?.modules?.[path] ?? hash) !== hash,
    );
    return modules.length > 0 ? modules.map(([path, hash]) => ({ path, role: input.role, hash })) : [input];
  });
}
