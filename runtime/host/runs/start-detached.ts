/** Starts a run in a process that outlives its caller, and that ends with the run. */
import { spawn } from 'node:child_process';
import { closeSync, rmSync } from 'node:fs';
import type { StoreRequest } from '../cache/store-request.ts';
import { openToAppend } from '../files/plain-files.ts';
import { lowerPriority } from '../process/stream-run.ts';
import type { PastRun } from './past-run.ts';
import { inProgramCopy } from './program-copy.ts';
import type { ProjectStore } from './project-store.ts';
import type { DetachedTask } from './run-task.ts';

/** It is sent through a pipe and never stored, so that no file in a store can grant trust or name an interpreter. */
export interface DetachedJob {
  /** The project, as the editor spells its path. */
  readonly root: string;
  readonly run: PastRun;
  readonly task: DetachedTask;
  readonly cache: StoreRequest | undefined;
  readonly python: string | undefined;
  /** The folders of a trusted workspace. */
  readonly trusted: readonly string[];
}

/** `script` is the bundle of `driver/runs/main.ts`. @throws if the run has a process, or cannot be stored or started. */
export function startDetached(script: string, store: ProjectStore, job: DetachedJob): void {
  if (store.hasOtherWriter(job.run)) throw new Error(`run ${job.run.id} is still running`);
  // Followers print the log from its start.
  rmSync(store.fileOf(job.run.id, 'log'), { force: true });
  const log = openToAppend(store.fileOf(job.run.id, 'log'));
  const child = spawn(process.execPath, [inProgramCopy(script, store.clock.now())], {
    cwd: store.root,
    detached: true,
    windowsHide: true,
    stdio: ['pipe', log, log],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
  });
  closeSync(log);
  child.on('error', () => {}).unref();
  if (child.pid === undefined) throw new Error('the process of the run could not start');
  lowerPriority(child.pid);
  try {
    store.begin(job.run, child.pid);
  } catch (error) {
    child.kill();
    throw error;
  }
  child.stdin?.on('error', () => {}).end(JSON.stringify(job));
}
