/** `syncline format`: formats files as the editor does. */
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { count } from '../../driver/count.ts';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { formatIssues } from '../../driver/format-issues.ts';
import { addressOf, INPUT, textOf } from '../../driver/load-file.ts';
import { plainText } from '../../driver/plain-text.ts';
import { orNotWritten } from '../../driver/system-errors.ts';
import type { createSourceFormatter, FormatSource } from '../../language/editor/formatting/format-source.ts';
import { decodeText } from '../../runtime/base/text/decode-text.mjs';
import { encodeLike } from '../../runtime/host/files/encode-like.ts';
import { replaceFile } from '../../runtime/host/files/temporary-files.ts';
import { loadCompiled } from '../../runtime/host/process/load-compiled.ts';

export interface FormatOptions {
  /** Lists the files that would change, and writes nothing. */
  readonly check?: boolean;
}

type Outcome = 'changed' | 'unchanged' | 'invalid' | 'failed';

/** Returns 1 if a file has syntax errors or fails `--check`, and 2 if one cannot be read or written. */
export async function format(
  files: readonly string[],
  { check = false }: FormatOptions,
  environment: Environment,
): Promise<ExitCode> {
  const { stdout, stderr } = environment;
  const printsText = files.includes(INPUT) && !check;
  if (printsText && files.length > 1) throw new UsageError('standard input cannot be formatted together with files');
  const formatSource = loadFormatter(environment);
  const tally: Record<Outcome, number> = { changed: 0, unchanged: 0, invalid: 0, failed: 0 };
  const verb = check ? 'would be reformatted' : 'reformatted';
  for (const file of files) {
    try {
      const outcome = await formatFile(file, check, formatSource, environment);
      tally[outcome]++;
      if (outcome === 'changed' && !printsText) stdout.write(`${plainText(file)}: ${verb}\n`);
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
  return tally.invalid > 0 || (check && tally.changed > 0) ? 1 : 0;
}

/** The formatter stays in the language server's bundle, so that other commands do not load it. */
function loadFormatter({ runnerPath }: Environment): FormatSource {
  const engine = loadCompiled(path.join(path.dirname(runnerPath), 'engine.cjs'), 'format');
  return (engine as { readonly createSourceFormatter: typeof createSourceFormatter }).createSourceFormatter();
}

async function formatFile(
  file: string,
  check: boolean,
  formatSource: FormatSource,
  environment: Environment,
): Promise<Outcome> {
  const absolute = path.resolve(environment.cwd, file);
  const read = async () => (file === INPUT ? environment.input() : readFileSync(absolute));
  const reading = read();
  const text = await textOf(file, reading.then(decodeText));
  const formatted = formatSource(text);
  if (formatted === undefined) {
    await reportSyntaxErrors(file, text, environment);
    return 'invalid';
  }
  const outcome = formatted === text ? 'unchanged' : 'changed';
  if (check) return outcome;
  const bytes = outcome === 'changed' ? encodeLike(await reading, formatted) : await reading;
  if (!bytes) throw new UsageError(`\`${file}\` has zero bytes or mixes encodings; save it with the encoding UTF-8`);
  if (file === INPUT) environment.stdout.write(bytes);
  else if (outcome === 'changed') orNotWritten(`\`${file}\``, () => rewrite(absolute, bytes));
  return outcome;
}

function rewrite(file: string, bytes: Uint8Array): void {
  // A rename would also replace a read-only file, or a named pipe.
  accessSync(file, constants.W_OK);
  const stats = statSync(file);
  if (!stats.isFile()) throw new UsageError(`\`${file}\` is not a regular file; use \`-\` to format standard input`);
  replaceFile(file, bytes, stats.mode, stats);
}

/** Other errors are left to `check`, because no plugins are loaded here. */
async function reportSyntaxErrors(file: string, text: string, environment: Environment): Promise<void> {
  const analysis = await environment.analyze(text, addressOf(file, environment));
  const issues = analysis.issues.filter(({ code }) => code.startsWith('syntax'));
  const report = formatIssues({ file, text, issues, planned: undefined }, false);
  environment.stderr.write(report || `error: \`${file}\` has a syntax error; \`syncline check\` explains it\n`);
}
