/**
 * Answers of another thread, for a caller that blocks until it has them. The other thread can send an answer too late,
 * and wake the caller when there is none yet. So answers are numbered, and the caller waits for that of its own call.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';

/** For the thread that answers. `port` has to be transferred to it. */
export interface AnswerSender {
  readonly port: MessagePort;
  /** A counter that each answer increments. */
  readonly counter: Int32Array<SharedArrayBuffer>;
}

export interface BlockingCalls<Answer> {
  readonly sender: AnswerSender;
  /**
   * Calls `send` with the number of a new call, and blocks until its answer. `undefined` if nothing arrives for `ms`.
   */
  call(send: (call: number) => void, ms: number): Answer | undefined;
}

interface Numbered<Answer> {
  readonly call: number;
  readonly answer: Answer;
}

/** `onLate` gets the answers that their calls have not waited for. */
export function createBlockingCalls<Answer>(onLate?: (call: number, answer: Answer) => void): BlockingCalls<Answer> {
  const { port1, port2 } = new MessageChannel();
  if (onLate) port1.on('message', ({ call, answer }: Numbered<Answer>) => onLate(call, answer));
  port1.unref();
  const counter = new Int32Array(new SharedArrayBuffer(4));
  let nCalls = 0;

  /** The answer, if it has arrived. Removes those of earlier calls. */
  const received = (call: number): Numbered<Answer> | undefined => {
    for (;;) {
      const next: Numbered<Answer> | undefined = receiveMessageOnPort(port1)?.message;
      if (!next || next.call === call) return next;
      onLate?.(next.call, next.answer);
    }
  };
  return {
    sender: { port: port2, counter },
    call(send, ms) {
      const call = nCalls++;
      send(call);
      for (;;) {
        const before = Atomics.load(counter, 0);
        const found = received(call);
        if (found) return found.answer;
        if (Atomics.wait(counter, 0, before, ms) === 'timed-out') return received(call)?.answer;
      }
    },
  };
}

export function sendAnswer<Answer>({ port, counter }: AnswerSender, call: number, answer: Answer): void {
  port.postMessage({ call, answer } satisfies Numbered<Answer>);
  Atomics.add(counter, 0, 1);
  Atomics.notify(counter, 0);
}
