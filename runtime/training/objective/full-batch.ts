/** The loss and gradient of a problem without sampling noise, from a second instance that uses all samples. */
import type { BoundKind, BoundValue } from '../../api/descriptor.ts';
import type { FullBatch, Problem, ProblemDescriptor } from '../../api/problem.ts';
import type { RandomStream } from '../../api/random.ts';

type Kind = BoundKind<ProblemDescriptor>;

const isProblem = (value: BoundValue): value is Kind =>
  typeof value === 'object' && 'descriptor' in value && value.descriptor.category === 'problem';

/** The problem that has the samples: the kind itself, or the first problem among its arguments. */
export function innermostProblem(kind: Kind): Kind {
  const inner = Object.values(kind.values).find(isProblem);
  return inner ? innermostProblem(inner) : kind;
}

/**
 * `stream` returns a new copy of a random stream of the run. The result is `undefined` if gradients stay random, as with
 * dropout. Its loss is NaN unless `needsLoss`.
 */
export function fullBatchOf(
  kind: Kind,
  nWorkers: number,
  stream: (purpose: string) => RandomStream,
  needsLoss: boolean,
): FullBatch | undefined {
  const { descriptor, values } = innermostProblem(kind);
  const hasSampling = descriptor.params.batch?.kind === 'count' && descriptor.params.split?.kind === 'choice';
  // `draws` says how workers share a minibatch.
  const draws = descriptor.params.draws?.default;
  const ofWorkers = (hasSampling ? { ...values, batch: 0, ...(draws && { draws }) } : values) as Kind['values'];
  const ofAll = hasSampling ? { ...ofWorkers, split: 'shared' } : values;
  const facts = descriptor.facts(ofAll);
  if (!facts.sharedGradient || facts.role !== kind.descriptor.facts(kind.values).role) return undefined;
  const instances = new Map<Kind['values'], Problem>();
  function create(chosen: Kind['values']): Problem {
    const problem = descriptor.build(chosen, { nWorkers, random: stream('data') });
    problem.start(new Float64Array(problem.dimension), stream('start'));
    instances.set(chosen, problem);
    return problem;
  }
  const unused = stream('sample');
  return {
    evaluate(x, gradient, worker) {
      const chosen = worker === undefined ? ofAll : ofWorkers;
      const problem = instances.get(chosen) ?? create(chosen);
      problem.gradient(x, gradient, unused, worker ?? 0);
      return (needsLoss ? problem.batchLoss?.(x, unused, worker ?? 0) : undefined) ?? Number.NaN;
    },
  };
}
