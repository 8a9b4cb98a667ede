/** Lets an interrupted command continue with results that the cache does not keep otherwise; see `Resume`. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Experiment } from '../../api/plan.ts';
import { torchFileIn, torchValueIn } from '../../api/torch.ts';
import { namesIn, rootOf } from './files.ts';
import { sha256 } from './sha256.ts';
import type { EndedRun, Resumable, StoreRequest } from './store-request.ts';

/** The code of runs that were lost with their worker. Another try may succeed. */
export const LOST_WITH_WORKER = 'run/crashed';

/** A model can fail for a passing reason, and then only its failed points run again. */
const mayBeResumed = ({ isFinished, failures, usesTorch }: EndedRun): boolean =>
  !isFinished || failures.some(({ code }) => usesTorch || code === LOST_WITH_WORKER);

/** Adds the rule by which the results of a command are deleted. */
export const settledBy = (store: StoreRequest, forget: () => void): Resumable => ({
  store,
  forget,
  settle(runs) {
    if (!runs.some(mayBeResumed)) forget();
  },
});

/**
 * Tells the commands of different projects apart. PyTorch models do so by their code, so that their folder can move;
 * what else has changed is found by their inputs.
 */
export function projectKey(experiments: readonly Experiment[], folder: string): string {
  const model = torchValueIn(experiments);
  return model ? torchFileIn(model).hash : folder;
}

/** `command` is JSON that is equal when the command is repeated. `wasInterrupted`: if that is known from elsewhere. */
export function resumable(store: StoreRequest, command: unknown, wasInterrupted = false): Resumable {
  return resumableByKey(store, `resume-${sha256(JSON.stringify(command)).slice(0, 16)}`, wasInterrupted);
}

/** For the command that had this `Resume.key`. */
export function resumableByKey(store: StoreRequest, key: string, wasInterrupted = false): Resumable {
  const root = rootOf(store.folder);
  const families = (): string[] =>
    namesIn(root).flatMap((code) =>
      namesIn(path.join(root, code))
        .filter((family) => family.startsWith(key))
        .map((family) => path.join(root, code, family)),
    );
  return settledBy({ ...store, resume: { key, isContinued: wasInterrupted || families().length > 0 } }, () => {
    for (const family of families()) rmSync(family, { recursive: true, force: true, maxRetries: 3 });
  });
}
