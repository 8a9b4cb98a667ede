/** Analyses one point in a separate process, because simulating 100,000 messages would block the editor. */
import { fork } from 'node:child_process';
import type * as vscode from 'vscode';
import type { PointQuestion } from '../../runtime/api/point-details.ts';
import { answersOf, FORKED } from '../../runtime/host/process/answer-stream.ts';
import type { PlannedRun, PointAnswer } from '../platform.ts';

/** Limit for plugins that do not return. A replay that the user has confirmed has none. */
const LONGEST_MINUTES = 5;

/**
 * `file` is the bundle of `runtime/host/process/point-details.ts`, `request` its input. `onOutput` receives what plugins print.
 */
export function askPointProcess(
  file: string,
  request: PlannedRun & { readonly question: PointQuestion },
  onOutput: (text: string) => void,
  token?: vscode.CancellationToken,
): Promise<PointAnswer> {
  return new Promise((resolve) => {
    if (token?.isCancellationRequested) return resolve({ problem: 'It was cancelled.' });
    const timeout = request.question.replay === 'always' ? undefined : LONGEST_MINUTES * 60_000;
    const child = fork(file, FORKED.args, { stdio: [...FORKED.stdio], timeout });
    const pieces: Buffer[] = [];
    let complaint = '';
    child.stdout?.setEncoding('utf8').on('data', onOutput);
    answersOf(child)?.on('data', (piece: Buffer) => pieces.push(piece));
    child.stderr?.setEncoding('utf8').on('data', (piece) => {
      complaint = (complaint + piece).slice(-500);
    });
    const cancelled = token?.onCancellationRequested(() => child.kill());
    child.on('error', ({ message }) => resolve({ problem: message }));
    child.on('close', (code, signal) => {
      cancelled?.dispose();
      if (code === 0) resolve({ bytes: Buffer.concat(pieces) });
      else if (signal && !token?.isCancellationRequested)
        resolve({ problem: `The point took longer than ${LONGEST_MINUTES} minutes.` });
      else resolve({ problem: complaint.trim() || 'The process that computes the point has ended.' });
    });
    child.stdin?.on('error', () => {});
    child.stdin?.end(`${JSON.stringify(request)}\n`);
  });
}
