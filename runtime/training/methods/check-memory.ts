/** Whether a training run fits into the memory of this machine. The estimate is a lower bound, so that no run that would fit is refused. */

import type { Finding } from '../../api/issue.ts';
import type { OptimizerFacts } from '../../api/method.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import type { TeamFacts } from '../../api/team.ts';
import { memoryOfMachine } from '../../base/numbers/machine-memory.ts';
import type { FitFinding, TrainedParts } from './check-fit.ts';
import { checkPlacement, roughly } from './check-placement.ts';
import { datasetsIn } from './data/describe-samples.ts';
import { placementOf } from './placement.ts';

export const MEMORY_CODE = 'train/memory';

/** B of a number of an iterate or a sample. */
const DOUBLE = 8;
/** Numbers of one array in the oldest JavaScript engine that runs Syncline. */
const LONGEST_ARRAY = 2 ** 32;

export interface RunFacts {
  readonly problem: ProblemFacts;
  readonly optimizer: OptimizerFacts;
  readonly team?: TeamFacts;
  readonly nWorkers: number;
}

/** A warning, because the run may happen on another machine. A run takes it as an error. */
export function checkMemory(parts: TrainedParts, facts: RunFacts): readonly FitFinding[] {
  const { problem, optimizer, team, nWorkers } = facts;
  const placement = problem.isExternal ? placementOf(parts) : undefined;
  const ofModel = (placement ? checkPlacement(placement, facts) : []).map((finding) => ({
    part: 'problem' as const,
    finding,
  }));
  if (placement?.isOnDevice) return ofModel;
  const { dimension, memory = 0 } = problem;
  const { talks = 'server' } = optimizer;
  // Workers have iterates of their own, or a team keeps the gradients of all.
  const nRows = talks === 'neighbours' || talks === 'everyone' || team ? nWorkers : 1;
  const nCopies = nRows + 1 + (team?.keptVectors ?? 0);
  // `what` is a function, because the first number in a locale takes 20 ms.
  const shares = [
    {
      bytes: DOUBLE * nCopies * dimension,
      what: () => `${nCopies.toLocaleString('en')} copies of ${dimension.toLocaleString('en')} weights`,
      part: nCopies > 2 && team ? ('workers' as const) : ('problem' as const),
      hint:
        nCopies > 2
          ? 'use fewer workers, or train a smaller problem and set the full message size with `gradient:`'
          : 'use a smaller problem',
    },
    {
      bytes: optimizer.memory?.(problem, nWorkers) ?? 0,
      what: () => `the states and intermediate values of \`${parts.optimizer.descriptor.name}\``,
      part: 'optimizer' as const,
      hint: `use ${nWorkers > 1 ? 'fewer workers, or ' : ''}a smaller problem, and set the full message size with \`gradient:\``,
    },
    {
      bytes: memory,
      what: () => 'the activations of a batch',
      part: 'problem' as const,
      hint: 'use a smaller batch or smaller layers',
    },
    ...datasetsIn(parts.problem).map(({ descriptor, values }) => {
      const { nSamples, nFeatures, nStored = nFeatures } = descriptor.shape(values);
      const what = () =>
        `${nSamples.toLocaleString('en')} samples of ${Math.ceil(nStored).toLocaleString('en')} numbers`;
      return { bytes: DOUBLE * nSamples * nStored, what, part: 'problem' as const, hint: 'use fewer samples' };
    }),
  ];
  const total = shares.reduce((sum, { bytes }) => sum + bytes, 0);
  const most = memoryOfMachine();
  if (total <= most && nRows * dimension <= LONGEST_ARRAY) return ofModel;
  const { what, part, hint } = shares.reduce((a, b) => (b.bytes > a.bytes ? b : a));
  const limit =
    total > most ? `this machine has ${roughly(most)}` : `an array can hold at most ${roughly(DOUBLE * LONGEST_ARRAY)}`;
  const message = `a run needs at least ${roughly(total)} of memory, mostly for ${what()}, and ${limit}`;
  const finding: Finding = { code: MEMORY_CODE, severity: 'warning', message, hint };
  return [{ part, finding }, ...ofModel.filter((one) => one.finding.code === 'python/host-vectors')];
}
