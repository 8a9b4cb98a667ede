/** `syncline new experiment`: creates a file from the templates that the editor offers too. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import templates from '../../templates/list.json' with { type: 'json' };
import { unknownTemplate } from './unknown-template.ts';
import { writeNewFiles } from './write-new-files.ts';

export const TEMPLATE_NAMES: readonly string[] = templates.map(({ name }) => name);

/** The default name of the file is that of the template. Never overwrites a file. */
export function newExperiment(
  template: string,
  file: string | undefined,
  { cwd, stdout, stderr, templates: folder }: Environment,
): ExitCode {
  const found = templates.find(({ name }) => name === template);
  if (!found) throw unknownTemplate(template, TEMPLATE_NAMES);
  const [experiment, ...data] = found.files;
  const name = file === undefined ? experiment : file.replace(/(\.syncline)?$/, '.syncline');
  const target = path.resolve(cwd, name);
  if (existsSync(target)) throw new UsageError(`\`${name}\` already exists`);
  if (!existsSync(path.dirname(target))) throw new UsageError(`there is no folder \`${path.dirname(name)}\``);
  // An existing data file belongs to the user and is kept.
  const missing = data.filter((one) => !existsSync(path.join(path.dirname(target), one)));
  const written = [[target, experiment], ...missing.map((one) => [path.join(path.dirname(target), one), one])];
  writeNewFiles(written.map(([to, from]) => [to, readFileSync(path.join(folder, from))]));
  for (const [to] of written) stdout.write(`${path.relative(cwd, to)}\n`);
  for (const one of data.filter((one) => !missing.includes(one)))
    stderr.write(`note: \`${one}\` already exists, so the experiment reads that file\n`);
  stdout.write(`\nnext: syncline run ${/\s/.test(name) ? `'${name}'` : name}\n`);
  return 0;
}
