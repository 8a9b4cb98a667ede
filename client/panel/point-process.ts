/** Analyses one point in a separate process, because simulating 100,000 messages would block the editor. */
import { fork } from 'node:child_process';
import type * as vscode from 'vscode';
import type { PointQuestion } from '../../runtime/api/point-details.ts';
import { timeoutOf } from '../../runtime/host/plugins/config.ts';
import { PLUGIN_SECONDS, pollActiveTime, timeoutMessage } from '../../runtime/host/plugins/time-limits.ts';
import { answersOf, FORKED } from '../../runtime/host/process/answer-stream.ts';
import type { PlannedRun, PointAnswer } from '../platform.ts';

/** A point may take as long as this many calls of a plugin. A replay that the user has confirmed has no limit. */
const MAX_CALLS = 5;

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
    const child = fork(file, FORKED.args, { stdio: [...FORKED.stdio] });
    const limit = MAX_CALLS * Math.max(PLUGIN_SECONDS, ...request.plugins.map(timeoutOf));
    let isOverdue = false;
    const stopPolling = pollActiveTime((seconds) => {
      isOverdue = seconds > limit && request.question.replay !== 'always';
      if (isOverdue) child.kill();
    });
    const pieces: Buffer[] = [];
    let complaint = '';
    child.stdout?.setEncoding('utf8').on('data', onOutput);
    answersOf(child)?.on('data', (piece: Buffer) => pieces.push(piece));
    child.stderr?.setEncoding('utf8').on('data', (piece) => {
      complaint = (complaint + piece).slice(-500);
    });
    const cancelled = token?.onCancellationRequested(() => child.kill());
    child.on('error', ({ message }) => resolve({ problem: message }));
    child.on('close', (code) => {
      cancelled?.dispose();
      stopPolling();
      if (code === 0) resolve({ bytes: Buffer.concat(pieces) });
      else if (isOverdue)
        resolve({
          problem:
            request.plugins.length > 0
              ? `${timeoutMessage('The point', limit)}.`
              : `The point took longer than ${limit} s.`,
        });
      else resolve({ problem: complaint.trim() || 'The process that computes the point has ended.' });
    });
    child.stdin?.on('error', () => {});
    child.stdin?.end(`${JSON.stringify(request)}\n`);
  });
}
