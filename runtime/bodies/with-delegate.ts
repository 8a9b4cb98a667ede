/** Resolves an algorithm that only combines others; see `AlgorithmDescriptor.delegateFor`. */
import type { Collective } from '../api/collective.ts';
import type { Catalog } from '../api/descriptor.ts';
import type { KindValue } from '../api/expr.ts';
import { completeKind } from './complete-kind.ts';
import { descriptorIn } from './kind-of-value.ts';

/** The same job with the algorithm that runs its collective. */
export function withDelegate<Job extends { readonly algorithm: KindValue; readonly collective?: Collective }>(
  job: Job,
  catalog: Catalog,
): Job {
  const param = descriptorIn('algorithm', job.algorithm, catalog)?.delegateFor?.(job.collective ?? 'allReduce');
  return param ? withDelegate({ ...job, algorithm: completeKind(job.algorithm, catalog).args[param] }, catalog) : job;
}
