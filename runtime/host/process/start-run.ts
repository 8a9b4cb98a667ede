/**
 * Runs experiments in a separate process, and passes on their records. Cancelling ends the process immediately. If the
 * process crashes, the error is one sentence.
 */
import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import type { Underway } from '../../api/report.ts';
import type { RunRecord } from '../../api/run.ts';
import { createRecordReader, RecordError } from '../../base/records/decode.ts';
import { answersOf } from './answer-stream.ts';
import { readProgress } from './progress-pipe.ts';
import { crashOf, createStderrTail, type ProcessOptions, RunCrash, startProcess } from './run-process.ts';
import type { RunRequest } from './run-request.ts';

export { RunCrash };

export interface RunnerOptions extends ProcessOptions {
  /** Whether the calling process may end while the runner waits for its next run. */
  readonly isBackground?: boolean;
}

export interface RunCalls {
  /** Called for each record in order; never again after the signal. */
  readonly onRecord: (record: RunRecord) => void;
  /** Called a few times per second during long trainings. */
  readonly onUnderway?: (underway: Underway) => void;
  readonly signal?: AbortSignal;
}

export interface StartRunOptions extends RunnerOptions, RunCalls {}

/** `cancelled`: the signal ended the run, and there are no further records. */
export type RunEnd = 'finished' | 'cancelled';

/** One process for consecutive runs; after a crash the next run starts a new one. */
export interface Runner {
  /** One run at a time. Rejects with `RunCrash` if the process refuses the request or crashes. */
  run(request: RunRequest, calls: RunCalls): Promise<RunEnd>;
  /** Resolves when the process has ended. */
  close(): Promise<void>;
}

/** Rejects with `RunCrash` if the process refuses the request or crashes. */
export async function startRun(request: RunRequest, options: StartRunOptions): Promise<RunEnd> {
  const runner = createRunner(options);
  try {
    return await runner.run(request, options);
  } finally {
    await runner.close();
  }
}

/** The process is started by the first run and reused, because starting it takes longer than many runs. */
export function createRunner({ isBackground = false, ...options }: RunnerOptions): Runner {
  let kept: ChildProcess | undefined;
  const start = (request: RunRequest): ChildProcess => {
    const child = startProcess(options, request);
    const forget = (): void => {
      if (kept === child) kept = undefined;
    };
    return child.once('close', forget).once('error', forget);
  };
  return {
    run: (request, calls) => {
      if (calls.signal?.aborted) return Promise.resolve('cancelled');
      if (!kept || kept.killed) kept = start(request);
      const child = kept;
      if (!isBackground) return follow(child, request, calls);
      keepAlive(child, true);
      return follow(child, request, calls).finally(() => keepAlive(child, false));
    },
    close: async () => {
      const child = kept;
      kept = undefined;
      if (!child || child.killed || child.exitCode !== null || child.signalCode !== null) return;
      keepAlive(child, true);
      const closed = new Promise((resolve) => child.once('close', resolve));
      child.stdin?.end();
      await closed;
    },
  };
}

/** Whether this process waits for the child and its pipes before it exits. */
function keepAlive(child: ChildProcess, isKept: boolean): void {
  // Pipes to a child are sockets, which its type does not say.
  const handles = [child, child.channel, ...child.stdio] as readonly (Socket | null | undefined)[];
  for (const handle of handles) isKept ? handle?.ref() : handle?.unref();
}

function follow(child: ChildProcess, request: RunRequest, { onRecord, onUnderway, signal }: RunCalls): Promise<RunEnd> {
  const reader = createRecordReader();
  let problem: string | undefined;
  const stderr = createStderrTail();
  const records = answersOf(child);
  const endProgress = readProgress(child, onUnderway);

  return new Promise<RunEnd>((resolve, reject) => {
    const settle = (settled: () => void): void => {
      signal?.removeEventListener('abort', cancel);
      records?.off('data', read);
      child.stderr?.off('data', stderr.add);
      endProgress();
      child.off('error', fail).off('close', close);
      settled();
    };
    const cancel = (): void => {
      child.kill('SIGKILL');
      settle(() => resolve('cancelled'));
    };
    const read = (text: string): void => {
      if (problem !== undefined) return;
      try {
        for (const record of reader.push(text)) {
          if (signal?.aborted) return;
          onRecord(record);
          if (record.type === 'end') settle(() => resolve('finished'));
        }
      } catch (error) {
        child.kill('SIGKILL');
        if (error instanceof RecordError) problem = error.message;
        else settle(() => reject(error as Error));
      }
    };
    const fail = (error: Error): void => {
      problem ??= error.message;
      // If the process could not be started, there is no `close` event.
      if (child.pid === undefined) settle(() => reject(new RunCrash(`the run could not start: ${problem}`)));
    };
    const close = (code: number | null, killedBy: NodeJS.Signals | null): void =>
      settle(() => reject(crashOf(code, killedBy, problem ?? stderr.lastLine(), request)));

    signal?.addEventListener('abort', cancel, { once: true });
    records?.on('data', read);
    child.stderr?.on('data', stderr.add);
    child.on('error', fail).on('close', close);
    child.stdin?.write(`${JSON.stringify(request)}\n`);
  });
}
