/** Names of methods that are a kind with a particular argument. The kind alone would be another method. */
import type { Category } from '../../../runtime/api/descriptor.ts';
import type { Issue } from '../../../runtime/api/issue.ts';
import { code } from '../issues.ts';
import { plainName } from './nearest.ts';

const VARIANTS: readonly (readonly [category: Category, name: string, call: string])[] = [
  ['division', 'fsdp', 'parallel(…, zero: 3)'],
  ['division', 'hsdp', 'parallel(…, zero: 3, shard: 8)'],
  ['division', 'lora', 'parallel(…, lora: 16)'],
  ['division', 'qlora', 'parallel(…, lora: 16, weights: nf4)'],
  ['optimizer', 'fedprox', 'localSgd(…, proximal: 0.01)'],
];

export function withVariantHint(issue: Issue, name: string, category: Category | undefined): Issue {
  const call = VARIANTS.find((variant) => variant[0] === category && variant[1] === plainName(name))?.[2];
  return call ? { ...issue, hint: `write ${code(call)}`, fixes: [] } : issue;
}
