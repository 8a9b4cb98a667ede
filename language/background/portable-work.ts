/**
 * Work that another thread can do too: functions of plain data and the built-in catalog. The editor types on while a
 * schedule is built, which can take a second in one step.
 */
import type { Catalog } from '../../runtime/api/descriptor.ts';

export interface PortableWork<Input, Result> {
  /** Identifies it in the other thread, which finds it in `works.ts`. */
  readonly name: string;
  readonly run: (input: Input, catalog: Catalog) => Generator<void, Result, void>;
}

/** Work with its input. */
export interface Order {
  readonly name: string;
  readonly input: unknown;
}

/** An order that another thread works on. */
export interface Ordered {
  /**
   * Rejects with the error of the work. `undefined` if the thread has ended, for example because its memory was full.
   */
  readonly result: Promise<{ readonly found: unknown } | undefined>;
  /** The result is not needed any more. */
  stop(): void;
}

export interface Delegate {
  /** Gives an order to another thread. Returns `undefined` if this must be done here, as with kinds of plugins. */
  (order: Order, catalog: Catalog): Ordered | undefined;
  /** Whether the order needs only the built-in catalog. Its result is then valid for each catalog for which this holds. */
  accepts?(order: Order, catalog: Catalog): boolean;
}
