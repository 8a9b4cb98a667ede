/** How the points of an experiment get their gradients, as far as an algorithm box shows it. */
import type { BarrierDescriptor } from '../../runtime/api/barrier.ts';
import type { BoundKind, Catalog } from '../../runtime/api/descriptor.ts';
import type { Train } from '../../runtime/api/plan.ts';
import type { Scope } from '../../runtime/base/expr/evaluate.ts';
import { validKindAt } from '../semantics/values/valid-kind.ts';

export interface GradientSource {
  /** Whether gradients have no random batch and no noise. */
  readonly isDeterministic: boolean;
  /** Whether each worker is a particle with its own first iterate. */
  readonly hasParticles?: boolean;
  /** Present for asynchronous workers: by how many gradients one may lead the slowest, at the points of the method. */
  readonly ahead?: readonly number[];
}

export function gradientSourceAt(run: Train, scope: Scope, catalog: Catalog): GradientSource {
  const problem = validKindAt('problem', run.problem, scope, catalog);
  const facts = problem?.descriptor.facts(problem.values);
  const optimizer = validKindAt('optimizer', run.optimizer, scope, catalog);
  const changesLabels = optimizer?.descriptor.facts(optimizer.values).needs?.includes('labels');
  const isDeterministic = (facts?.isDeterministic ?? facts?.sharedGradient) === true && !changesLabels;
  const hasParticles = facts?.role === 'density';
  const workers = run.workers && validKindAt('workers', run.workers, scope, catalog);
  const barrier = workers?.values.barrier as BoundKind<BarrierDescriptor> | undefined;
  if (!workers || barrier?.descriptor?.category !== 'barrier') return { isDeterministic, hasParticles };
  const rule = barrier.descriptor.rule(barrier.values, workers.descriptor.facts(workers.values).nWorkers ?? 1);
  return { isDeterministic, hasParticles, ...(rule.waitsFor === 'nobody' && { ahead: [rule.ahead] }) };
}

/** For the points of one method. */
export function joinSources(sources: readonly GradientSource[]): GradientSource {
  const ahead = sources.every((source) => source.ahead) && [
    ...new Set(sources.flatMap((source) => source.ahead ?? [])),
  ];
  return {
    isDeterministic: sources.every((source) => source.isDeterministic),
    hasParticles: sources.every((source) => source.hasParticles),
    ...(ahead && { ahead }),
  };
}
