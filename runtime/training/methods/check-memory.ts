/** Whether a training run fits into the memory of this machine and the limits of this process. The estimate is a lower bound, so that no run that would fit is refused. */

import type { Finding } from '../../api/issue.ts';
import type { OptimizerFacts } from '../../api/method.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import type { TeamFacts } from '../../api/team.ts';
import { exceededArrayLimit, totalArrayLimit, USE_NODE } from '../../base/numbers/array-limits.ts';
import { memoryOfMachine } from '../../base/numbers/machine-memory.ts';
import type { FitFinding, TrainedParts } from './check-fit.ts';
import { checkPlacement, roughly, USE_DEVICE } from './check-placement.ts';
import { datasetsIn } from './data/describe-samples.ts';
import { hostOnlyPart, placementOf } from './placement.ts';

export const MEMORY_CODE = 'train/memory';

/** B of a number of an iterate or a sample. */
const DOUBLE = 8;

export interface RunFacts {
  readonly problem: ProblemFacts;
  readonly optimizer: OptimizerFacts;
  readonly team?: TeamFacts;
  readonly nWorkers: number;
}

interface Share {
  readonly bytes: number;
  /** B of its largest array, if that is known. */
  readonly inOneArray?: number;
  readonly part: FitFinding['part'];
  readonly hint: string;
  what(): string;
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
  const shares: Share[] = [
    {
      bytes: DOUBLE * nCopies * dimension,
      inOneArray: DOUBLE * nRows * dimension,
      what: () => `${nCopies.toLocaleString('en')} copies of ${dimension.toLocaleString('en')} weights`,
      part: nCopies > 2 && team ? 'workers' : 'problem',
      hint:
        nCopies > 2
          ? 'use fewer workers, or train a smaller problem and set the full message size with `gradient:`'
          : 'use a smaller problem',
    },
    {
      bytes: optimizer.memory?.(problem, nWorkers) ?? 0,
      what: () => `the states and intermediate values of \`${parts.optimizer.descriptor.name}\``,
      part: 'optimizer',
      hint: `use ${nWorkers > 1 ? 'fewer workers, or ' : ''}a smaller problem, and set the full message size with \`gradient:\``,
    },
    {
      bytes: memory,
      what: () => 'the activations of a batch',
      part: 'problem',
      hint: 'use a smaller batch or smaller layers',
    },
    ...datasetsIn(parts.problem).map(({ descriptor, values }) => {
      const { nSamples, nFeatures, nStored = nFeatures } = descriptor.shape(values);
      const what = () =>
        `${nSamples.toLocaleString('en')} samples of ${Math.ceil(nStored).toLocaleString('en')} numbers`;
      const bytes = DOUBLE * nSamples * nStored;
      const inOneArray = nStored === nFeatures ? bytes : undefined;
      return { bytes, inOneArray, what, part: 'problem' as const, hint: 'use fewer samples' };
    }),
  ];
  // Python has the activations of a PyTorch model.
  const found = shortage(shares, problem.isExternal ? memory : 0);
  if (!found) return ofModel;
  const { share, message, isOfProcess } = found;
  const canMove = problem.device !== undefined && hostOnlyPart(parts) === undefined;
  const hint = isOfProcess ? `${canMove ? USE_DEVICE : share.hint}; or ${USE_NODE}` : share.hint;
  const finding: Finding = { code: MEMORY_CODE, severity: 'warning', message, hint };
  return [{ part: share.part, finding }, ...ofModel.filter((one) => one.finding.code === 'python/host-vectors')];
}

/** `isOfProcess`: another process on this machine would have enough memory. */
function shortage(
  shares: readonly Share[],
  externalBytes: number,
): { readonly share: Share; readonly message: string; readonly isOfProcess: boolean } | undefined {
  const total = shares.reduce((sum, { bytes }) => sum + bytes, 0);
  const largest = shares.reduce((a, b) => (b.bytes > a.bytes ? b : a));
  const needs = (limit: string): string =>
    `a run needs at least ${roughly(total)} of memory, mostly for ${largest.what()}, and ${limit}`;
  if (total > memoryOfMachine())
    return { share: largest, message: needs(`this machine has ${roughly(memoryOfMachine())}`), isOfProcess: false };
  for (const share of shares) {
    const { inOneArray = 0 } = share;
    const limit = exceededArrayLimit(inOneArray);
    if (!limit) continue;
    const where = limit.isOfNode ? '' : ' in desktop VS Code and in browsers';
    const array = `one array of ${roughly(inOneArray)}, but an array can hold at most ${roughly(limit.bytes)}${where}`;
    const message = needs(array);
    return { share, message, isOfProcess: !limit.isOfNode };
  }
  if (total - externalBytes <= totalArrayLimit()) return undefined;
  const message = needs(`desktop VS Code gives a run at most ${roughly(totalArrayLimit())}`);
  return { share: largest, message, isOfProcess: true };
}
