/** `syncline new`: creates an experiment or a plugin from a template. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Environment, type ExitCode, UsageError } from '../../driver/environment.ts';
import { filesOfPlugin, packageNameOf, unfitName } from '../../runtime/host/plugins/new-package.ts';
import { sourceOfSyncline } from '../../runtime/host/plugins/source-of-syncline.ts';
import { PLUGIN_TEMPLATES, startingPoint } from '../../runtime/host/plugins/starting-point.ts';
import { newExperiment } from '../new/experiment.ts';
import { unknownTemplate } from '../new/unknown-template.ts';
import { writeNewFiles } from '../new/write-new-files.ts';

/** `from` is a template of experiments, or of plugins. */
export function begin(what: string, from: string, name: string | undefined, environment: Environment): ExitCode {
  if (what === 'experiment') return newExperiment(from, name, environment);
  return newPlugin(from, name, environment);
}

/** Creates a folder with the name of the package; never overwrites one. */
function newPlugin(template: string, name: string | undefined, environment: Environment): ExitCode {
  const { cwd, version, catalog, stdout, runnerPath, templates } = environment;
  const category = PLUGIN_TEMPLATES.find((one) => one.name === template)?.category;
  if (!category)
    throw unknownTemplate(
      template,
      PLUGIN_TEMPLATES.map((one) => one.name),
    );
  if (name === undefined) throw new UsageError(`expected a name for the ${template}, such as \`fatTree\``);
  const taken = catalog.kinds.filter((kind) => kind.category === category).map((kind) => kind.name);
  const unfit = unfitName(name, category, taken);
  if (unfit) throw new UsageError(unfit);
  const packageName = packageNameOf(name);
  const folder = path.resolve(cwd, packageName);
  if (existsSync(folder)) throw new UsageError(`\`${packageName}\` already exists`);
  const syncline = sourceOfSyncline(path.resolve(path.dirname(runnerPath), '..'), version);
  const files = filesOfPlugin(
    { category, name, packageName, version, syncline },
    startingPoint(template, name, templates),
  );
  writeNewFiles(Object.entries(files).map(([file, text]) => [path.join(folder, file), text]));
  for (const file of Object.keys(files)) stdout.write(`${path.join(packageName, file)}\n`);
  stdout.write(`\nnext: cd ${packageName} && npm install && npm test\n`);
  return 0;
}
