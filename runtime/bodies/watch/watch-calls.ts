/** Tells the debugger of the functions that a running body calls, and of their statements. */
import type { BodyStatement } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { type BodyRuntime, type CallWatcher, compile, createSlots, slotOf } from '../../base/compiler/compile-expr.ts';
import type { Frame } from '../../base/compiler/interpreter.ts';
import { copied } from '../../base/compiler/list-memory.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { type Mark, type Snapshot, withMonitor } from './monitor.ts';

/** `variables` is only valid during the call. */
export type Tell = (mark: Mark, variables: () => readonly (readonly [name: string, value: unknown])[]) => void;

/** `statementOfBody` returns the index of the body's current statement. */
export function watchCalls(tell: Tell, statementOfBody: () => number): Omit<CallWatcher, 'reach'> {
  let current: Mark | undefined;
  let caller: Mark | undefined;

  function run<T>(work: () => T): T {
    const outer = caller;
    caller = current;
    try {
      return work();
    } finally {
      current = caller;
      caller = outer;
    }
  }
  function stopAt(place: Pick<Mark, 'fn' | 'statement'>, variables: Parameters<Tell>[1]): void {
    current = { at: caller?.at ?? statementOfBody(), is: 'function', ...place, caller };
    tell(current, variables);
  }

  const watcher: Omit<CallWatcher, 'reach'> = {
    call: ({ params, body: fn }, places, frame, work) =>
      run(() => {
        stopAt({ fn }, () => params.map((name, i) => [name, copied(frame[places[i]])]));
        return work();
      }),
    watchFunction(fn, slots) {
      const scopes = new Map<number, readonly string[]>();
      visitScopes(fn.statements, fn.params, ({ at }, names) => scopes.set(at, names));
      const reach = (statement: number, frame: Frame): void =>
        stopAt({ fn, statement }, () =>
          (scopes.get(statement) ?? []).map((name) => [name, copied(frame[slotOf(slots, name)])]),
        );
      return { ...watcher, run, reach };
    },
  };
  return watcher;
}

/** Visits each statement with the names in scope before it. Returns the names in scope after the statements. */
export function visitScopes(
  statements: readonly BodyStatement[],
  outer: readonly string[],
  visit: (statement: BodyStatement, names: readonly string[]) => void,
): readonly string[] {
  let names = outer;
  for (const [i, one] of statements.entries()) {
    // The stored index of an update is a part of that statement.
    if (one.at === statements[i + 1]?.at) continue;
    visit(one, names);
    const inside = one.do === 'for' ? [...names, ...one.bindings.map(({ name }) => name)] : names;
    const blocks = one.do === 'if' ? [one.whenTrue, one.whenFalse] : 'body' in one ? [one.body] : [];
    for (const block of blocks) visitScopes(block, inside, visit);
    if (one.do === 'let') names = [...names, one.name];
  }
  return names;
}

/** Evaluates an expression of the debugger. `runtime` must not use the budget of the run. */
export function evaluateInSnapshot(expr: Expr, values: Snapshot['values'], runtime: BodyRuntime): unknown {
  const slots = createSlots();
  const frame: Frame = [];
  for (const name of namesIn(expr)) {
    const value = values.get(name);
    if (!value) throw new EvaluationError(`\`${name}\` has no value here`);
    frame[slotOf(slots, name)] = value[0];
  }
  return withMonitor({}, () => compile(expr, slots, runtime)(frame));
}
