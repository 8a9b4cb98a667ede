/** `syncline format`: formats files as the editor does. */
import { count } from '../../driver/count.ts';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { formatIssues } from '../../driver/format-issues.ts';
import { addressOf, INPUT } from '../../driver/load-file.ts';
import { plainText } from '../../driver/plain-text.ts';
import type { FormatSource } from '../../language/editor/formatting/format-source.ts';
import { loadFormatter } from '../load-formatter.ts';
import { formatDiff } from '../print/format-diff.ts';
import { clearLeftovers, readSource, writeSource } from '../source-file.ts';

export interface FormatOptions {
  /** Lists the files that would change, and writes nothing. */
  readonly check?: boolean;
  /** Prints the changes, and writes nothing. */
  readonly diff?: boolean;
}

type Outcome = 'changed' | 'unchanged' | 'invalid' | 'failed';

/** Returns 1 if a file has syntax errors or would change in a dry run, and 2 if one cannot be read or written. */
export async function format(
  files: readonly string[],
  options: FormatOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { stdout, stderr } = environment;
  const isDryRun = options.check || options.diff;
  const printsText = files.includes(INPUT) && !isDryRun;
  if (printsText && files.length > 1) throw new UsageError('standard input cannot be formatted together with files');
  if (!isDryRun) clearLeftovers(files, environment.cwd);
  const formatSource = loadFormatter(environment);
  const tally: Record<Outcome, number> = { changed: 0, unchanged: 0, invalid: 0, failed: 0 };
  const verb = isDryRun ? 'would be reformatted' : 'reformatted';
  for (const file of files) {
    try {
      const outcome = await formatFile(file, options, formatSource, environment);
      tally[outcome]++;
      if (outcome === 'changed' && !printsText && !options.diff) stdout.write(`${plainText(file)}: ${verb}\n`);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      stderr.write(`error: ${error.message}\n`);
      tally.failed++;
    }
  }
  const nSkipped = tally.invalid + tally.failed;
  const parts = [`${tally.changed} ${verb}`, `${tally.unchanged} already formatted`];
  if (nSkipped > 0) parts.push(`${nSkipped} skipped because of errors`);
  if (!printsText) stderr.write(`${count(files.length, 'file')}: ${parts.join(', ')}\n`);
  if (tally.failed > 0) return 2;
  return tally.invalid > 0 || (isDryRun && tally.changed > 0) ? 1 : 0;
}

async function formatFile(
  file: string,
  { check, diff }: FormatOptions,
  formatSource: FormatSource,
  environment: Environment,
): Promise<Outcome> {
  const source = await readSource(file, environment);
  const formatted = formatSource(source.text);
  if (formatted === undefined) {
    await reportSyntaxErrors(file, source.text, environment);
    return 'invalid';
  }
  if (diff) environment.stdout.write(formatDiff(source, formatted, environment.colors));
  else if (!check) writeSource(source, formatted, environment);
  return formatted === source.text ? 'unchanged' : 'changed';
}

/** Other errors are left to `check`, because no plugins are loaded here. */
async function reportSyntaxErrors(file: string, text: string, environment: Environment): Promise<void> {
  const analysis = await environment.analyze(text, addressOf(file, environment));
  const issues = analysis.issues.filter(({ code }) => code.startsWith('syntax'));
  const report = formatIssues({ file, text, issues, planned: undefined }, false);
  environment.stderr.write(report || `error: \`${file}\` has a syntax error; \`syncline check\` explains it\n`);
}
