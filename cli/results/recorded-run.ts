/** What `syncline run` keeps about the origin of a run, in the store of its project and in `--out`. */

import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Environment } from '../../driver/environment.ts';
import type { LoadedFile } from '../../driver/load-file.ts';
import type { SweepOptions } from '../../driver/sweep-options.ts';
import { type Experiment, PLAN_VERSION } from '../../runtime/api/plan.ts';
import { withSlashes } from '../../runtime/host/files/with-slashes.ts';
import { pluginInputs } from '../../runtime/host/plugins/plugin-inputs.ts';
import { usesPlugins } from '../../runtime/host/plugins/uses-plugins.ts';
import { packageHashes } from '../../runtime/host/runs/package-hashes.ts';
import { newRun, type PastRun } from '../../runtime/host/runs/past-run.ts';
import { findProject, openProjectStore, type ProjectStore } from '../../runtime/host/runs/project-store.ts';
import { modulesOf, readSource, systemOf } from '../../runtime/host/runs/run-sources.ts';

export function storeAbove(folder: string): ProjectStore | undefined {
  const root = findProject(folder);
  return root === undefined ? undefined : openProjectStore(root, path.relative('.', root) || '.');
}

/** Reads modules and plugins now, because they may be edited before a later experiment of the command starts. */
export function describeRuns(
  loaded: LoadedFile,
  { seed, set, quick, out }: SweepOptions & { readonly out?: string },
  environment: Environment,
): (experiment: Experiment) => PastRun {
  const { cwd, catalog, plugins, version, store } = environment;
  const file = path.resolve(cwd, loaded.file);
  const fileText = set?.length ? readSource(file) : undefined;
  const modules = modulesOf(file, loaded.inputs);
  const ofPlugins = pluginInputs(plugins.files ?? [], path.dirname(file));
  return (experiment) => {
    const hasPlugins = usesPlugins({ version: PLAN_VERSION, experiments: [experiment] }, catalog);
    const facts = {
      source: pathToFileURL(file).href,
      file: path.basename(file),
      experiment: experiment.name,
      text: loaded.text,
      inputs: [...(loaded.inputs ?? []), ...(hasPlugins ? ofPlugins : [])],
      plugins: plugins.refs,
      packages: hasPlugins ? packageHashes(file, ofPlugins) : undefined,
      modules,
      ...systemOf(version),
      fileText,
      out:
        out === undefined ? undefined : withSlashes(path.relative(path.dirname(file), path.resolve(cwd, out))) || '.',
      isFromTerminal: true,
      isQuick: quick,
      seed,
      set: set?.length ? set : undefined,
      resumeKey: store?.resume?.key,
    };
    return newRun(facts, new Date());
  };
}
