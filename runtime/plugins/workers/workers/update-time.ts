/**
 * Time of the matrix products in the update of an optimizer such as Muon, where the accelerator of a worker and its
 * matrices are known.
 */

import type { MatmulTimes } from '../../../api/clock.ts';
import type { BoundKind } from '../../../api/descriptor.ts';
import type { ProblemFacts } from '../../../api/problem.ts';
import type { SiteStep } from '../../../api/team.ts';
import type { AcceleratorDescriptor, Product } from '../../../api/workload.ts';
import { modelMatrices } from '../../../workloads/index.ts';
import type { ComputeTime } from './compute-times.ts';
import type { Sent } from './sending.ts';

export interface Updating extends Pick<Sent, 'gradient' | 'accelerator'> {
  readonly computeTime: ComputeTime;
}

/** `undefined` if the time is not known. A stated `computeTime` says nothing of the accelerator. */
export function updateTimer(
  { gradient, accelerator, computeTime }: Updating,
  problem?: ProblemFacts,
  site?: SiteStep,
): MatmulTimes | undefined {
  if (computeTime !== 0) return undefined;
  if (typeof gradient === 'number') {
    if (gradient > 0 || !accelerator || !problem?.works) return undefined;
    return {
      blocks: problem.layers ?? [],
      isRepresented: false,
      seconds: (products) => secondsOn(accelerator, products),
    };
  }
  const model = gradient.descriptor.model?.(gradient.values);
  const own = gradient.values.accelerator as BoundKind<AcceleratorDescriptor> | undefined;
  if (!model || !own) return undefined;
  const seconds = (products: readonly Product[]): number =>
    site?.updateRate
      ? products.reduce((sum, one) => sum + 2 * multiplications(one), 0) / site.updateRate
      : secondsOn(own, products);
  return { blocks: modelMatrices(model), isRepresented: true, seconds };
}

const multiplications = ({ rows, columns, inner, count = 1 }: Product): number => rows * columns * inner * count;

/** An accelerator times the products of all its samples, and an update has them once. */
function secondsOn({ descriptor, values }: BoundKind<AcceleratorDescriptor>, forward: readonly Product[]): number {
  return (
    descriptor.time({ parameters: 0, forward, backward: [] }, values).forward / (descriptor.samples?.(values) ?? 1)
  );
}
