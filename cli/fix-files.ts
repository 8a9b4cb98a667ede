/** Applies the safe fixes of files for `check --fix`, or prints them for `check --diff`. */
import { type Environment, UsageError } from '../driver/environment.ts';
import { addressOf, type LoadedFile } from '../driver/load-file.ts';
import { modelsOf } from '../driver/with-torch.ts';
import type { FormatSource } from '../language/editor/formatting/format-source.ts';
import { applySafeFixes } from '../language/fixes/apply-safe-fixes.ts';
import { loadFormatter } from './load-formatter.ts';
import { uncheckedFile } from './load-projects.ts';
import { formatDiff } from './print/format-diff.ts';
import { clearLeftovers, readSource, type SourceFile, writeSource } from './source-file.ts';

export interface FixedFiles {
  /** The files with the issues that remain after the fixes. */
  readonly loaded: readonly LoadedFile[];
  readonly nFixes: number;
  /** Whether a file could not be written. */
  readonly hasFailed: boolean;
}

/**
 * `environments` has the plugins of each file. Imported files change only if they are among `files`.
 * @throws UsageError if a file cannot be read; nothing is written then.
 */
export async function fixFiles(
  files: readonly string[],
  environments: readonly (Environment | undefined)[],
  output: 'write' | 'diff',
  environment: Environment,
): Promise<FixedFiles> {
  const sources: SourceFile[] = [];
  for (const file of files) sources.push(await readSource(file, environment));
  if (output === 'write') clearLeftovers(files, environment.cwd);
  const format: FormatSource = (text) => loadFormatter(environment)(text);
  const loaded: LoadedFile[] = [];
  for (const [index, { file, text }] of sources.entries()) loaded.push(await loadText(file, text, environments[index]));

  let nFixes = 0;
  let hasFailed = false;
  // An error in an imported file can hide the issues of its importers, so imported files are fixed first.
  const nInputs = (index: number): number => loaded[index].inputs?.length ?? 0;
  for (const index of [...files.keys()].sort((a, b) => nInputs(a) - nInputs(b))) {
    const source = sources[index];
    const load = (text: string): Promise<LoadedFile> => loadText(source.file, text, environments[index]);
    const before = nFixes > 0 && nInputs(index) > 0 ? await load(source.text) : loaded[index];
    const loadChanged = async (text: string): Promise<LoadedFile> => (text === source.text ? before : load(text));
    const fixed = await applySafeFixes(source.text, async (text) => (await loadChanged(text)).issues, format);
    try {
      if (output === 'write') writeSource(source, fixed.text, environment);
      else environment.stdout.write(formatDiff(source, fixed.text, environment.colors));
      loaded[index] = await loadChanged(fixed.text);
      nFixes += fixed.nFixes;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      environment.stderr.write(`error: ${error.message}\n`);
      hasFailed = true;
    }
  }
  return { loaded, nFixes, hasFailed };
}

async function loadText(file: string, text: string, environment: Environment | undefined): Promise<LoadedFile> {
  if (!environment) return uncheckedFile(file);
  const analysis = await environment.analyze(text, addressOf(file, environment), undefined, modelsOf(environment));
  return { file, text, ...analysis };
}
