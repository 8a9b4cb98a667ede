/** What a shard has read outside of its plan. `merge` compares it, because the shards can run hours apart. */
import { readFileSync } from 'node:fs';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { ShardInfo } from '../../runtime/api/run.ts';
import { torchFileIn, torchValueIn } from '../../runtime/api/torch.ts';
import { sha256 } from '../../runtime/host/cache/sha256.ts';
import { hashOfPlugins } from '../../runtime/host/plugins/plugin-inputs.ts';
import { variablesReadBy } from '../../runtime/host/plugins/read-variables.ts';
import type { Environment } from '../environment.ts';

type Hashes = NonNullable<ShardInfo['inputs']>;

const HASH_LENGTH = 8;

/** `pluginFiles` is empty if the experiment uses no plugin. */
export async function shardInputs(
  experiment: Experiment,
  pluginFiles: readonly string[],
  { torch }: Environment,
): Promise<Pick<ShardInfo, 'plugins' | 'inputs'>> {
  const inputs = Object.entries({ ...namedVariables(pluginFiles), ...(await filesOfModel(experiment, torch)) }).map(
    ([name, content]) => [name, sha256(content).slice(0, HASH_LENGTH)],
  );
  return {
    ...(pluginFiles.length > 0 && { plugins: hashOfPlugins(pluginFiles) }),
    ...(inputs.length > 0 && { inputs: Object.fromEntries(inputs) }),
  };
}

/** The environment as a whole is left out, because it differs between any two jobs. */
function namedVariables(files: readonly string[]): Hashes {
  const variables = files.flatMap((file) => Object.entries(variablesReadBy(readFileSync(file, 'latin1'))));
  return Object.fromEntries(variables.filter(([name]) => name !== 'process.env'));
}

async function filesOfModel(experiment: Experiment, torch: Environment['torch']): Promise<Hashes> {
  const model = torchValueIn(experiment);
  // The results say why a model cannot be loaded.
  const sources = model && (await torch?.call(torchFileIn(model).uri, 'sources', {}).catch(() => undefined));
  if (!sources) return {};
  return Object.fromEntries([
    ...Object.entries(sources.modules).map(([name, text]) => [name, text.replaceAll('\r\n', '\n')]),
    // A very large file has its size and time instead of a hash, and its copies have other times.
    ...Object.entries(sources.hashes).map(([name, hash]) => [name, hash.split(' ')[0]]),
  ]);
}
