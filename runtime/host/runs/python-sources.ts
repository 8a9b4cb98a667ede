/** What only Python knows about the origin of a run: modules in other folders, the files that it read, and versions. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Experiment } from '../../api/plan.ts';
import { torchFileIn, torchValueIn } from '../../api/torch.ts';
import { withSlashes } from '../files/with-slashes.ts';
import type { TorchHost } from '../torch/torch-host.ts';
import type { PastRun } from './past-run.ts';

/** To be called after the run has finished. `file` is the absolute path of the experiment's file. */
export async function withPythonSources(
  run: PastRun,
  experiment: Experiment,
  file: string,
  torch: TorchHost | undefined,
): Promise<PastRun> {
  const model = torchValueIn(experiment);
  if (!model || !torch) return run;
  const { uri } = torchFileIn(model);
  // The results say why a model cannot be loaded.
  const sources = await torch.call(uri, 'sources', {}).catch(() => undefined);
  if (!sources) return run;
  const folder = path.relative(path.dirname(file), path.dirname(fileURLToPath(uri)));
  const pathOf = (name: string): string => withSlashes(path.isAbsolute(name) ? name : path.join(folder, name));
  const byPath = (byName: Readonly<Record<string, string>>) =>
    Object.fromEntries(Object.entries(byName).map(([name, value]) => [pathOf(name), value]));
  return {
    ...run,
    modules: { ...byPath(sources.modules), ...run.modules },
    readFiles: byPath(sources.hashes),
    versions: { ...run.versions, ...sources.versions },
  };
}
