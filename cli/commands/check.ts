/** `syncline check`: reports issues of files without running them. */
import { count } from '../../driver/count.ts';
import type { Environment, ExitCode } from '../../driver/environment.ts';
import { annotationsOf, formatIssues, hasErrors, issuesAsJson } from '../../driver/format-issues.ts';
import { type LoadedFile, loadFile } from '../../driver/load-file.ts';
import { withTriedFixes } from '../../driver/with-tried-fixes.ts';
import { loadProjects, uncheckedFile } from '../load-projects.ts';
import { formatSarif } from '../print/format-sarif.ts';
import { repositoryPath } from '../print/repository-path.ts';

export interface CheckOptions {
  readonly format: 'text' | 'json' | 'sarif' | 'github';
  /** Values of `--plugin`. */
  readonly plugin?: readonly string[];
}

/** Returns 1 if a file has an error, 2 if its plugins cannot be loaded; warnings do not matter. */
export async function check(
  files: readonly string[],
  { format, plugin = [] }: CheckOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { stdout, stderr, colors, version } = environment;
  const environments = await loadProjects(environment, plugin, files);
  const loaded = [];
  for (const [index, file] of files.entries()) {
    const own = environments[index];
    if (!own) {
      loaded.push(uncheckedFile(file));
      continue;
    }
    const one = await loadFile(file, own);
    loaded.push(format === 'json' || format === 'sarif' ? await withTriedFixes(one, own) : one);
  }
  const inRepository = (one: LoadedFile): LoadedFile => ({ ...one, file: repositoryPath(one.file, environment) });

  if (format === 'json') {
    stdout.write(`${JSON.stringify(loaded.flatMap(issuesAsJson), null, 2)}\n`);
  } else if (format === 'sarif') {
    stdout.write(formatSarif(loaded.map(inRepository), version));
  } else {
    const write = (file: LoadedFile): string =>
      format === 'github' ? annotationsOf(inRepository(file)) : formatIssues(file, colors);
    stdout.write(loaded.map(write).join(''));
    const severities = loaded.flatMap(({ issues }) => issues.map(({ severity }) => severity));
    const nErrors = severities.filter((severity) => severity === 'error').length;
    const nWarnings = severities.filter((severity) => severity === 'warning').length;
    stderr.write(`${count(files.length, 'file')}: ${count(nErrors, 'error')}, ${count(nWarnings, 'warning')}\n`);
  }
  if (environments.includes(undefined)) return 2;
  return loaded.some(hasErrors) ? 1 : 0;
}
