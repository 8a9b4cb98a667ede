/** Runs an experiment and passes its text on for an editor, which reads it in another thread (`run-reader.ts`). */
import { constants, setPriority } from 'node:os';
import type { Underway } from '../../api/report.ts';
import type { OnStop } from '../../api/unfinished.ts';
import { answersOf } from './answer-stream.ts';
import { readProgress } from './progress-pipe.ts';
import { crashOf, createStderrTail, type ProcessOptions, RunCrash, startProcess } from './run-process.ts';
import type { RunRequest } from './run-request.ts';
import { createStopFile } from './stop-file.ts';

export interface StreamRunOptions extends ProcessOptions {
  /** Called for each piece of text, which may end anywhere. Not called after the signal. */
  readonly onText: (text: string) => void;
  /** Called a few times per second during long trainings. */
  readonly onUnderway?: (underway: Underway) => void;
  readonly onStop?: OnStop;
  /** Ends the process at once. */
  readonly signal: AbortSignal;
}

/**
 * Resolves when the process has ended. Rejects with `RunCrash` if it refuses the request, crashes, or is ended by the
 * signal.
 */
export function streamRun(
  request: RunRequest,
  { onText, onUnderway, onStop, signal, ...options }: StreamRunOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(new RunCrash('the run was cancelled before it began'));
    const child = startProcess(options, request);
    if (child.pid !== undefined) lowerPriority(child.pid);
    const stderr = createStderrTail();
    let problem: string | undefined;
    signal.addEventListener('abort', () => child.kill('SIGKILL'), { once: true });
    answersOf(child)?.on('data', (text: string) => {
      if (!signal.aborted) onText(text);
    });
    readProgress(child, onUnderway);
    const stops = createStopFile();
    if (request.stopFile === undefined) onStop?.(stops.add);
    child.stderr?.on('data', stderr.add);
    child.on('error', (error) => {
      problem ??= error.message;
      // If the process could not be started, there is no `close` event.
      if (child.pid === undefined) reject(new RunCrash(`the run could not start: ${problem}`));
    });
    child.on('close', (code, killedBy) => {
      stops.remove();
      if (code === 0) resolve();
      else reject(crashOf(code, killedBy, problem ?? stderr.lastLine(), request));
    });
    child.stdin?.end(`${JSON.stringify({ stopFile: stops.path, ...request })}\n`);
  });
}

/** On a busy machine the editor responds to keys before the run continues. */
export function lowerPriority(pid: number): void {
  try {
    setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // The process has ended, or the system does not allow it.
  }
}
