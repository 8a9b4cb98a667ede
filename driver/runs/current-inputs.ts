/** The inputs with which a stored run runs again. Data without a stored text, and packages, are read as they are today. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RunInput } from '../../runtime/api/run-input.ts';
import { withSlashes } from '../../runtime/host/files/with-slashes.ts';
import { pluginInputs } from '../../runtime/host/plugins/plugin-inputs.ts';
import { packageHashes } from '../../runtime/host/runs/package-hashes.ts';
import { changedPaths, type PastRun } from '../../runtime/host/runs/past-run.ts';
import type { ProjectCopy } from './project-copy.ts';

export interface CurrentInputs extends Pick<PastRun, 'inputs' | 'packages'> {
  /** The path of a package or file of its plugins that is not what the run has used. */
  readonly changedPlugin?: string;
}

const isPlugin = ({ role }: RunInput): boolean => role === 'plugin';
const contentOf = ({ hash, text }: RunInput): string | undefined => hash ?? text;

/** `read` are the inputs of its file in `copy`, and `pluginFiles` the paths of the modules that were loaded for it. */
export function currentInputs(
  run: PastRun,
  copy: ProjectCopy,
  read: readonly RunInput[],
  pluginFiles: readonly string[],
): CurrentInputs {
  const others = run.inputs
    ?.filter((input) => !isPlugin(input))
    .map((input) => read.find((one) => one.hash && one.path === input.path) ?? input);
  // By content, because the path of a package can contain its version, and changes when the project moves.
  const stored = new Set(run.inputs?.filter(isPlugin).map(contentOf));
  if (!others || stored.size === 0) return { inputs: others };

  const file = fileURLToPath(run.source);
  const folder = path.dirname(file);
  const plugins = pluginInputs(pluginFiles, folder).map((input) => {
    const original = copy.originalOf(path.resolve(folder, input.path));
    return { ...input, path: withSlashes(path.relative(folder, original)) };
  });
  const packages = packageHashes(file, plugins);
  const changedPlugin =
    plugins.find((input) => !stored.has(contentOf(input)))?.path ??
    changedPaths(run.packages ?? {}, packages ?? {}).at(0) ??
    run.changedModule;
  return { inputs: [...others, ...plugins], packages, changedPlugin };
}
