/** Connects the running body of a topology or an algorithm to the follower of its run. */

import { type Body, type BodyStatement, statementsIn } from '../../api/body.ts';
import type { Expr } from '../../api/expr.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { namesIn } from '../../base/expr/walk.ts';
import { copied } from '../compile-assignment.ts';
import { type BodyRuntime, compile, createSlots, type Slots, slotOf } from '../compile-expr.ts';
import { bindRandomFunctions } from '../functions/bind-functions.ts';
import { MESSAGE_SIZE } from '../functions/message-size.ts';
import { createInterpreter, type Frame, type Interpreter, MOST_STATEMENTS } from '../interpreter.ts';
import { currentMonitor, type Mark, type Snapshot, withMonitor, writtenBy } from './monitor.ts';

export interface StatementWatcher {
  /** Before a statement. */
  reach(at: number, frame: Frame): void;
  /** Runs the expression of a function whose arguments are in `frame`. */
  call(fn: Extract<Expr, { op: 'apply' }>, places: readonly number[], frame: Frame, work: () => unknown): unknown;
  enter(): void;
  /** After the last statement. */
  leave(frame: Frame): void;
  fail(error: unknown): void;
}

export interface WatchedBody extends Pick<BodyRuntime, 'kindOf'> {
  /** The functions for expressions of the debugger, which must not use the budget of the run. */
  bindFunctions(interpreter: Interpreter): BodyRuntime['functions'];
  readonly body: Body;
  readonly slots: Slots;
  /** The predefined names. */
  readonly given: readonly string[];
  /** The state of what the body builds. `step` is the number of the current step of an algorithm. */
  progress(): { readonly step?: number; readonly picture: NonNullable<Snapshot['picture']> };
}

interface Scope {
  readonly mark: Mark;
  readonly names: readonly string[];
}

/** `undefined` if nothing follows the run. */
export function watchStatements(watched: WatchedBody): StatementWatcher | undefined {
  const { follower } = currentMonitor();
  if (!follower) return undefined;
  const { body, slots, given, progress } = watched;
  const scopes = new Map<number, Scope>();
  const atEnd = addScopes(body.statements, [...Object.keys(body.params), ...given], scopes);
  /** Assignments can change lists in place. */
  const changing = new Set(statementsIn(body.statements).flatMap((one) => (one.do === 'assign' ? [one.name] : [])));
  const messageSize = watched.bindFunctions(createInterpreter(MOST_STATEMENTS))?.[MESSAGE_SIZE.name]?.();
  let current: Mark | undefined;

  function tell(mark: Mark, entries: () => readonly (readonly [string, unknown])[]): void {
    const take = (): Snapshot => {
      const { step, picture } = progress();
      const values = new Map(entries().map(([name, value]) => [name, [changing.has(name) ? copied(value) : value]]));
      if (messageSize !== undefined && mark.is !== 'function' && !values.has(MESSAGE_SIZE.name))
        values.set(MESSAGE_SIZE.name, [messageSize]);
      if (step !== undefined && !values.has('step')) values.set('step', [step]);
      return {
        body,
        mark,
        values,
        picture,
        evaluate: (expr) => [withMonitor({}, () => evaluate(expr, values, watched))],
      };
    };
    follower?.reach(mark, take, undefined);
  }
  const tellScope = ({ mark, names }: Scope, frame: Frame): void => {
    current = mark;
    tell(mark, () => names.map((name) => [name, frame[slotOf(slots, name)]]));
  };

  return {
    reach: (at, frame) => tellScope(scopes.get(at) as Scope, frame),
    call({ params, body: fn }, places, frame, work) {
      const outer = current;
      current = { at: outer?.at ?? 0, is: 'function', fn, caller: outer };
      tell(current, () => params.map((name, i) => [name, frame[places[i]]]));
      const result = work();
      current = outer;
      return result;
    },
    enter: () => follower.enter({ worker: () => undefined }),
    leave(frame) {
      tellScope({ mark: { at: 0, is: 'exit' }, names: atEnd }, frame);
      follower.leave();
    },
    fail: follower.fail,
  };
}

/** Returns the names in scope after the statements. */
function addScopes(statements: readonly BodyStatement[], outer: readonly string[], scopes: Map<number, Scope>) {
  let names = outer;
  for (const one of statements) {
    scopes.set(one.at, { mark: { at: one.at, is: 'statement', writes: writtenBy(one) }, names });
    const inside = one.do === 'for' ? [...names, ...one.bindings.map(({ name }) => name)] : names;
    const blocks = one.do === 'if' ? [one.whenTrue, one.whenFalse] : 'body' in one ? [one.body] : [];
    for (const block of blocks) addScopes(block, inside, scopes);
    if (one.do === 'let') names = [...names, one.name];
  }
  return names;
}

function evaluate(expr: Expr, values: Snapshot['values'], { bindFunctions, kindOf }: WatchedBody): unknown {
  const [slots, frame]: [Slots, Frame] = [createSlots(), []];
  for (const name of namesIn(expr)) {
    const value = values.get(name);
    if (!value) throw new EvaluationError(`\`${name}\` has no value here`);
    frame[slotOf(slots, name)] = value[0];
  }
  const interpreter = createInterpreter(MOST_STATEMENTS);
  const functions = { ...bindFunctions(interpreter), ...bindRandomFunctions(interpreter) };
  return compile(expr, slots, { interpreter, functions, kindOf })(frame);
}
