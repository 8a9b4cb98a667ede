/** The thread for checks that take longer than a key press, such as proofs of schedules: its messages, and the thread itself. */
import { parentPort, Worker } from 'node:worker_threads';
import type { Delegate, Order } from '../language/background/portable-work.ts';
import { WORKS } from '../language/background/works.ts';
import type { Catalog } from '../runtime/api/descriptor.ts';
import { usesPlugins } from '../runtime/host/plugins/uses-plugins.ts';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';
import { shareBodies } from './shared-bodies.ts';

type Message = { readonly id: number; readonly order?: Order };
type Answer = { readonly id: number; readonly found?: unknown; readonly error?: Error };

/** ms without work, after which the thread ends and returns its memory. */
const REST = 30_000;
/** ms between two looks at new messages. */
const SLICE = 20;

/** `path` is the script of the server, which calls `answerOrders` in this thread. */
export function createCheckThread(path: string): Delegate {
  const open = new Map<number, (answer: Answer | undefined) => void>();
  let nOrders = 0;
  let thread: Worker | undefined;
  let rest: ReturnType<typeof setTimeout> | undefined;

  const started = (): Worker => {
    const worker = new Worker(path, { execArgv: [], stdout: true, stderr: true });
    worker.on('message', (answer: Answer) => open.get(answer.id)?.(answer));
    // Such as a full memory. The server goes on, and the next order gets a new thread.
    const end = (): void => {
      if (thread !== worker) return;
      thread = undefined;
      for (const settle of [...open.values()]) settle(undefined);
    };
    worker.on('error', end);
    worker.on('exit', end);
    // After the listeners, which would keep the process alive.
    worker.unref();
    return worker;
  };

  const delegate: Delegate = (order, catalog) => {
    if (!accepts(order, catalog)) return undefined;
    clearTimeout(rest);
    thread ??= started();
    const [id, worker] = [nOrders++, thread];
    const result = new Promise<{ found: unknown } | undefined>((resolve, reject) => {
      open.set(id, (answer) => {
        open.delete(id);
        if (answer?.error) reject(answer.error);
        else resolve(answer && { found: answer.found });
      });
    });
    worker.postMessage({ id, order } satisfies Message);
    const stop = (): void => {
      if (open.delete(id)) worker.postMessage({ id } satisfies Message);
      clearTimeout(rest);
      if (open.size === 0) rest = setTimeout(() => void thread?.terminate(), REST).unref();
    };
    return { result, stop };
  };
  return Object.assign(delegate, { accepts });
}

const accepts = ({ input }: Order, catalog: Catalog): boolean =>
  catalog === builtinCatalog || !usesPlugins({ experiments: [input] } as never, catalog);

/** Works on the orders in turn, so that a hint does not wait for a long proof. A message without an order cancels the one with this number. */
export function answerOrders(): void {
  const orders = new Map<number, Generator<void, unknown, void>>();
  let isWorking = false;
  const step = (id: number, steps: Generator<void, unknown, void>): void => {
    let answer: Answer | undefined;
    try {
      const { done, value } = steps.next();
      if (done) answer = { id, found: value };
    } catch (error) {
      answer = { id, error: error instanceof Error ? error : new Error(String(error)) };
    }
    if (!answer) return;
    orders.delete(id);
    parentPort?.postMessage(answer);
  };
  const work = (): void => {
    const end = performance.now() + SLICE;
    while (orders.size > 0 && performance.now() < end) for (const [id, steps] of orders) step(id, steps);
    isWorking = orders.size > 0;
    if (isWorking) setImmediate(work);
  };
  parentPort?.on('message', ({ id, order }: Message) => {
    const known = order && WORKS.find(({ name }) => name === order.name);
    shareBodies(order?.input);
    if (known) orders.set(id, known.run(order.input, builtinCatalog));
    else orders.delete(id);
    if (!isWorking) work();
  });
}
