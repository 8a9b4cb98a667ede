/**
 * The message size in an algorithm. `forMessage` adds it to the arguments, so it is part of every cache key for the
 * schedule. Algorithms that do not depend on it share one schedule for all sizes.
 */
import type { AlgorithmDescriptor, AnyDescriptor, Catalog } from '../../api/descriptor.ts';
import type { KindExpr } from '../../api/expr.ts';
import { bodyOfDescriptor, descriptorOf } from '../kind-of-value.ts';

/** Plans store it as a call, so that a variable can have the same name. */
export const MESSAGE_SIZE = {
  name: 'messageSize',
  doc: 'The message size of the collective, as given in the experiment or in a `run` statement. In a training, it is the size of each message. If no size is known, as in a check of the algorithm alone, it is 1 MiB.',
};

/** No parameter can have this name. */
export const SIZE_ARGUMENT = 'message size';

export const messageSizeIn = (values: Readonly<Record<string, unknown>>): number =>
  (values[SIZE_ARGUMENT] as number | undefined) || 2 ** 20;

/** Whether a body or a value reads the size, or contains an algorithm that does. Kinds may be bound or plain data. */
export function dependsOnSize(part: unknown, catalog: Catalog): boolean {
  const queue = new Set([part]);
  for (const one of queue) {
    if (typeof one !== 'object' || one === null) continue;
    if ('fn' in one && one.fn === MESSAGE_SIZE.name) return true;
    const isAlgorithm = 'category' in one && one.category === 'algorithm';
    if (isAlgorithm && 'kind' in one) queue.add(descriptorOf(one as KindExpr, catalog));
    if (isAlgorithm && 'build' in one) {
      const body = bodyOfDescriptor(one as AnyDescriptor);
      if (!body && (one as AlgorithmDescriptor).forMessage) return true;
      queue.add(body);
    } else for (const value of Object.values(one)) queue.add(value);
  }
  return false;
}
