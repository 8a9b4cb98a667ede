/** Changes the addresses of the PyTorch models and large data files in a plan, which stored results keep relative. */
import { isTorchValue } from '../../api/torch.ts';
import { DETAILS, referenceIn } from './large-files.ts';

/** `plan` is JSON. It is returned as it is if it names no such file. */
export function withFileAddresses<T>(plan: T, change: (address: string) => string): T {
  let isChanged = false;
  const text = JSON.stringify(plan, (_, value: unknown) => {
    if (typeof value !== 'string' || !(referenceIn(value) || isTorchValue(value))) return value;
    isChanged = true;
    const start = value.lastIndexOf(DETAILS) + DETAILS.length;
    return value.slice(0, start) + change(value.slice(start));
  });
  return isChanged ? (JSON.parse(text) as T) : plan;
}
