// Starts npm without a shell. On Windows, `npm` is a batch file, which Node only starts in a shell that would split
// arguments at blanks.
import { existsSync } from 'node:fs';
import path from 'node:path';

/** The program and its arguments for `npm ARGS`. */
export function npmCommand(args, { env, execPath, platform } = process, exists = existsSync) {
  if (platform !== 'win32') return ['npm', args];
  const beside = path.win32.join(path.win32.dirname(execPath), 'node_modules/npm/bin/npm-cli.js');
  // Other package managers set this variable too.
  const script = [env.npm_execpath, beside].find((file) => file?.endsWith('npm-cli.js') && exists(file));
  if (!script) throw new Error(`expected npm at ${beside}; start this script with \`npm run\``);
  return [execPath, [script, ...args]];
}
