/** Gives a command its Python, and lets it run the experiments that do not need a model that is unusable here. */
import path from 'node:path';
import type { DescribeModel } from '../language/data-reader.ts';
import { createTorchHost, type TorchHostOptions } from '../runtime/host/torch/torch-host.ts';
import { howToTrust } from '../runtime/host/torch/trusted-folders.ts';
import type { Environment } from './environment.ts';
import type { LoadedFile } from './load-file.ts';

/** Python starts only if a file names a model. The caller closes `torch`. */
export function withTorch(
  environment: Environment,
  options: Partial<TorchHostOptions> = {},
): Environment & Required<Pick<Environment, 'torch'>> {
  const { runnerPath, trust, stderr } = environment;
  const torch = createTorchHost({
    bundles: path.dirname(runnerPath),
    howToTrust: howToTrust(trust),
    onOutput: (text) => stderr.write(text),
    ...options,
  });
  return { ...environment, torch };
}

/** Python ends with `use`. */
export async function usingTorch<T>(
  environment: Environment,
  use: (environment: Environment) => Promise<T>,
  options?: Partial<TorchHostOptions>,
): Promise<T> {
  const { interrupt } = environment;
  const extended = withTorch(environment, options);
  // A cancelled run must end first, or its point would be reported as failed.
  const stop = (): void => void setImmediate(extended.torch.close);
  interrupt.addEventListener('abort', stop);
  try {
    return await use(extended);
  } finally {
    interrupt.removeEventListener('abort', stop);
    extended.torch.close();
  }
}

/** For `Analyze`. */
export const modelsOf = ({ torch }: Pick<Environment, 'torch'>): DescribeModel | undefined => torch?.describe;

/** If all errors of a file are about its PyTorch models, the other experiments are planned; the errors remain. */
export function withoutUnusableModels(loaded: LoadedFile): LoadedFile {
  const { planned, partial, issues } = loaded;
  if (planned || !partial?.planned.plan.experiments.length) return loaded;
  const isOnlyPython = issues.every(({ severity, code }) => severity !== 'error' || code.startsWith('python/'));
  return isOnlyPython ? { ...loaded, planned: partial.planned, isPartial: true } : loaded;
}
