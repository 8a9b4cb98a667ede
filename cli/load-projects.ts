/** Loads the plugins for a command with several files. A project whose plugins fail does not stop the other projects. */
import { type Environment, UsageError } from '../driver/environment.ts';
import type { LoadedFile } from '../driver/load-file.ts';
import { createEnvironmentOf } from '../driver/with-plugins.ts';

/**
 * The environment of each file, or `undefined` if its plugins cannot be loaded. Each cause is printed once.
 * `named` are the values of `--plugin`.
 * @throws UsageError if no file is left.
 */
export async function loadProjects(
  environment: Environment,
  named: readonly string[],
  files: readonly string[],
): Promise<readonly (Environment | undefined)[]> {
  const environmentOf = createEnvironmentOf(environment, named);
  const environments: (Environment | undefined)[] = [];
  const errorsByMessage = new Map<string, UsageError>();
  for (const file of files) {
    try {
      environments.push(await environmentOf(file));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      errorsByMessage.set(error.message, error);
      environments.push(undefined);
    }
  }
  const errors = [...errorsByMessage.values()];
  const fatal = environments.some(Boolean) ? undefined : errors.pop();
  for (const { message } of errors) environment.stderr.write(`error: ${message}\n`);
  if (fatal) throw fatal;
  return environments;
}

/** A file without an environment has an error, so that no output format shows it as correct. */
export function uncheckedFile(file: string): LoadedFile {
  const place = { startLine: 0, startCharacter: 0, endLine: 0, endCharacter: 0 };
  const message = 'this file was not checked, because the plugins of its project could not be loaded';
  return { file, text: '', planned: undefined, issues: [{ severity: 'error', code: 'plugin/fault', message, place }] };
}
