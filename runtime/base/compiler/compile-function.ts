/** Compiles calls of a `fn` that has statements or is recursive. Each call gets a new frame. */

import type { FunctionDefinition } from '../../api/body.ts';
import { writtenName } from '../expr/call-names.ts';
import { FunctionError, inFunction, MAX_CALL_DEPTH, recursionError } from '../expr/evaluation-error.ts';
import type { CallExpr } from '../expr/walk.ts';
import { assignedNames } from './assigned-names.ts';
import { type BodyRuntime, type Compiled, createSlots, slotOf } from './compile-expr.ts';
import { compileStatements } from './compile-statements.ts';
import { BodyError, type Frame, type Interpreter, type Run, spend } from './interpreter.ts';
import { type Invoke, withLastResult } from './last-call.ts';
import { checkRoom, keptCopy } from './list-memory.ts';

/** Its frame begins with the arguments. */
export interface CompiledFunction {
  readonly definition: FunctionDefinition;
  run: Run;
  /** Each call copies it. V8 would convert the element type of a new array of numbers in every call. */
  emptyFrame: Frame;
}

/** A call takes about as long as this number of statements. */
const STATEMENTS_PER_CALL = 4;

const compiled = new WeakMap<Interpreter, Map<FunctionDefinition, CompiledFunction>>();

export function compileDeclaredCall(call: CallExpr, args: readonly Compiled[], runtime: BodyRuntime): Compiled {
  const { interpreter } = runtime;
  const name = writtenName(call.fn);
  const fn = call.definition
    ? compileFunction(call.definition, runtime)
    : (runtime.enclosingFunction as CompiledFunction);
  const { definition } = fn;
  // A recursion keeps the new lists of all its levels.
  const created = call.args.flatMap(({ op }, i) => (op === 'call' || op === 'comprehension' ? [i] : []));
  const enter = (inner: Frame): void => {
    interpreter.onCall?.(definition.params, inner.slice(0, args.length));
    const { at, depth } = interpreter;
    if (depth > MAX_CALL_DEPTH && !call.definition) throw recursionError({ name, definition, at });
    spend(interpreter, STATEMENTS_PER_CALL);
    interpreter.depth = depth + 1;
  };
  const holdArguments = (inner: Frame): void => {
    for (let i = 0; i < created.length; i++) holdArgument(interpreter, inner[created[i]]);
  };
  const placed = (error: unknown, callerAt: number): unknown => {
    const place = { name, definition, at: interpreter.at };
    if (!(error instanceof BodyError)) return inFunction(error, place);
    // The budget belongs to the calling body.
    if (interpreter.left < 0) return new BodyError(error.code, callerAt, error.message, error.hint);
    return new FunctionError(error.code, error.message, place);
  };
  const frameOf = (frame: Frame): Frame => {
    const inner = fn.emptyFrame.slice();
    for (let i = 0; i < args.length; i++) inner[i] = args[i](frame);
    return inner;
  };
  // A recursion has this function on the stack at each level. It is short, so that `MAX_CALL_DEPTH` levels fit.
  const invoke: Invoke = (inner) => {
    const { at, held } = interpreter;
    enter(inner);
    try {
      holdArguments(inner);
      fn.run(inner);
      return interpreter.returned;
    } catch (error) {
      throw placed(error, at);
    } finally {
      interpreter.at = at;
      interpreter.depth--;
      interpreter.held = held;
      interpreter.isBreaking = false;
      interpreter.returned = undefined;
    }
  };
  const invokeIfNew = withLastResult(call, invoke, runtime);
  return (frame) => invokeIfNew(frameOf(frame));
}

function holdArgument(interpreter: Interpreter, value: unknown): void {
  if (!Array.isArray(value)) return;
  checkRoom(interpreter, value.length);
  interpreter.held += value.length;
}

function compileFunction(definition: FunctionDefinition, caller: BodyRuntime): CompiledFunction {
  const { interpreter, functions, kindOf } = caller;
  const known = compiled.get(interpreter) ?? new Map<FunctionDefinition, CompiledFunction>();
  compiled.set(interpreter, known);
  const cached = known.get(definition);
  if (cached) return cached;
  const fn: CompiledFunction = { definition, run: () => {}, emptyFrame: [] };
  const slots = createSlots();
  for (const name of definition.params) slotOf(slots, name);
  const watcher = caller.statementWatcher?.watchFunction(definition, slots);
  const runtime = { interpreter, functions, kindOf, statementWatcher: watcher, enclosingFunction: fn };
  const run = compileStatements(definition.statements, slots, runtime, (statement) => {
    throw new Error(`expected a statement of a function, found \`${statement.do}\``);
  });
  fn.emptyFrame = Array.from({ length: slots.count.n });
  const assigned = assignedNames(definition.statements);
  const changed = definition.params.flatMap((name, slot) => (assigned.has(name) ? [slot] : []));
  const runOnCopies: Run = (frame) => {
    for (const slot of changed) frame[slot] = keptCopy(interpreter, frame[slot]);
    run(frame);
  };
  const plain = changed.length > 0 ? runOnCopies : run;
  fn.run = watcher ? (frame) => watcher.run(() => plain(frame)) : plain;
  known.set(definition, fn);
  return fn;
}
