/**
 * Where a child process writes its answer: a pipe of its own, because plugins may print to standard output in any way,
 * also from processes that they start.
 */
import { Socket } from 'node:net';

/** File descriptor of the pipe. The ones before it are the standard streams and the channel for messages. */
const ANSWERS = 4;

/** For `fork`. The child writes to standard output if the argument is absent, as when it is started by hand. */
export const FORKED = {
  args: [String(ANSWERS)],
  stdio: ['pipe', 'pipe', 'pipe', 'ipc', 'pipe'],
} as const;

/** Returns the stream to which the child process writes its answer. */
export function answerStream(): NodeJS.WritableStream {
  const [, , descriptor] = process.argv;
  return descriptor === undefined
    ? process.stdout
    : new Socket({ fd: Number(descriptor), readable: false, writable: true });
}

/** Returns the stream from which the parent process reads the answer of a child. */
export const answersOf = (child: { readonly stdio: readonly unknown[] }): Socket | undefined =>
  (child.stdio[ANSWERS] as Socket | null | undefined) ?? undefined;
