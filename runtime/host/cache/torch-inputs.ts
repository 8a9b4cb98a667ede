/** The modules, files and data of PyTorch models, which the id of a point does not include. */
import type { KindValue } from '../../api/expr.ts';
import { isOperation } from '../../api/operations.ts';
import type { RunSpec } from '../../api/run.ts';
import { callTorch, isTorchValue, type TorchArguments, type TorchInputs, torchFileIn } from '../../api/torch.ts';
import { pythonArguments } from '../../plugins/problems/from-torch/described-model.ts';
import { fromTorch } from '../../plugins/problems/from-torch.ts';

/** One item per PyTorch model of the run. `undefined` if Python cannot tell them. */
export function torchInputs(spec: RunSpec): readonly TorchInputs[] | undefined {
  return unlessFailing(() => modelsOf(spec).map(({ uri, given }) => callTorch(uri, 'inputs', { arguments: given })));
}

export function areUnchanged(spec: RunSpec, stored: readonly TorchInputs[] = []): boolean {
  const isUnchanged = ({ uri, given }: Model, index: number): boolean =>
    callTorch(uri, 'changedInput', { arguments: given, stored: stored[index] ?? {} }) === null;
  return unlessFailing(() => modelsOf(spec).every(isUnchanged)) ?? false;
}

function unlessFailing<T>(ask: () => T): T | undefined {
  try {
    return ask();
  } catch {
    // This thread has no Python, or the model has an error that its run reports.
    return undefined;
  }
}

interface Model {
  readonly uri: string;
  readonly hash: string;
  readonly given: TorchArguments;
}

export const modelsOf = (spec: RunSpec): Model[] => (isOperation('train', spec) ? modelsIn(spec.problem) : []);

/** Problems such as `pretrained` contain other problems. */
function modelsIn(value: unknown): Model[] {
  if (typeof value !== 'object' || value === null || !('args' in value)) return [];
  const { args } = value as KindValue;
  if (!isTorchValue(args.file)) return Object.values(args).flatMap(modelsIn);
  const { uri, hash } = torchFileIn(args.file);
  return [{ uri, hash, given: pythonArguments(args, fromTorch.params) }];
}
