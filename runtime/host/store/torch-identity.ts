/** Detects changed data and initial weights of PyTorch models, which the id of a point does not include. */
import type { KindValue } from '../../api/expr.ts';
import { callTorch, isTorchValue, type TorchArguments, torchFileIn } from '../../api/torch.ts';
import { pythonArguments } from '../../plugins/problems/from-torch/described-model.ts';
import { fromTorch } from '../../plugins/problems/from-torch.ts';

/** Empty if the problem has no PyTorch model, and `undefined` if Python cannot describe it. */
export function torchIdentity(problem: KindValue): string | undefined {
  try {
    return modelsIn(problem)
      .map(({ uri, given }) => callTorch(uri, 'describe', { arguments: given }).identity)
      .join();
  } catch {
    // This thread has no Python, or the model has an error that its run reports.
    return undefined;
  }
}

/** Problems such as `pretrained` contain other problems. */
function modelsIn(value: unknown): { readonly uri: string; readonly given: TorchArguments }[] {
  if (typeof value !== 'object' || value === null || !('args' in value)) return [];
  const { args } = value as KindValue;
  if (!isTorchValue(args.file)) return Object.values(args).flatMap(modelsIn);
  return [{ uri: torchFileIn(args.file).uri, given: pythonArguments(args, fromTorch.params) }];
}
