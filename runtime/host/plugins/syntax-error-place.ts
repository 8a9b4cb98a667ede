/** Finds a syntax error in a module. The error of `import()` has no position, but `node --check` prints one. */
import { spawnSync } from 'node:child_process';
import type { FaultPlace } from '../../sdk/validation/plugin-fault.ts';

/** `sources` has the JavaScript of modules by URL, in the order in which they were loaded. */
export function syntaxErrorPlace(
  { message }: SyntaxError,
  sources: ReadonlyMap<string, string>,
): FaultPlace | undefined {
  for (const [url, input] of [...sources].reverse()) {
    const options = { input, encoding: 'utf8', windowsHide: true } as const;
    const { stderr } = spawnSync(process.execPath, ['--input-type=module', '--check'], options);
    const found = stderr?.includes(message) && /^\[stdin\]:(\d+)\r?\n.*\r?\n([ \t]*)/m.exec(stderr);
    if (found) return { url, line: Number(found[1]), column: found[2].length + 1 };
  }
  return undefined;
}
