/**
 * Compiles the statements that all categories share to closures. Statements of a single category are passed to `own`.
 */

import { type BodyBinding, type BodyStatement, hasReturn } from '../../api/body.ts';
import { namesIn } from '../expr/walk.ts';
import { assignedNames, hasBreak } from './assigned-names.ts';
import { compileAssignment } from './compile-assignment.ts';
import {
  type BodyRuntime,
  compile,
  compileBounds,
  compileIterated,
  drawsRandomly,
  type Slots,
  slotOf,
} from './compile-expr.ts';
import { BodyError, type Frame, type Interpreter, type Run, spend } from './interpreter.ts';
import { keptCopy } from './list-memory.ts';

/** Compiles a statement that only one category has. */
export type CompileOwn = (statement: BodyStatement, inner: (body: readonly BodyStatement[]) => Run) => Run;

/** If `run` returns no true value, the next `nSkipped` steps are left out. */
interface Step {
  readonly at: number;
  readonly startsLine: boolean;
  readonly run: (frame: Frame) => unknown;
  readonly nSkipped: number;
}

export function compileStatements(
  statements: readonly BodyStatement[],
  slots: Slots,
  runtime: BodyRuntime,
  own: CompileOwn,
): Run {
  const { interpreter, statementWatcher: watcher } = runtime;
  const inner = (body: readonly BodyStatement[]) => compileStatements(body, slots, runtime, own);
  const steps = stepsOf(statements);
  return (frame) => {
    spend(interpreter, statements.length);
    for (let i = 0; i < steps.length && !interpreter.isBreaking; i++) {
      const step = steps[i];
      interpreter.at = step.at;
      if (step.startsLine) watcher?.reach(step.at, frame);
      if (!step.run(frame)) i += step.nSkipped;
    }
  };

  /** The branches of an `if` join the steps of its block, so that they take no room on the stack of a recursion. */
  function stepsOf(block: readonly BodyStatement[]): readonly Step[] {
    return block.flatMap((statement, i): readonly Step[] => {
      const { at } = statement;
      const startsLine = at !== block[i - 1]?.at;
      if (statement.do !== 'if') return [{ at, startsLine, run: compileStatement(statement), nSkipped: 0 }];
      const condition = compile(statement.condition, slots, runtime);
      const [whenTrue, whenFalse] = [statement.whenTrue, statement.whenFalse].map(stepsOf);
      const test = (frame: Frame): unknown => {
        const holds = condition(frame);
        spend(interpreter, (holds ? statement.whenTrue : statement.whenFalse).length);
        return holds;
      };
      const leave =
        whenFalse.length > 0 ? [{ at, startsLine: false, run: () => false, nSkipped: whenFalse.length }] : [];
      return [
        { at, startsLine, run: test, nSkipped: whenTrue.length + leave.length },
        ...whenTrue,
        ...leave,
        ...whenFalse,
      ];
    });
  }

  function compileStatement(statement: BodyStatement): Run {
    switch (statement.do) {
      case 'let': {
        const value = compile(statement.value, slots, runtime);
        const slot = slotOf(slots, statement.name);
        // A copy, so that later assignments do not change other variables.
        return (frame) => {
          frame[slot] = keptCopy(interpreter, value(frame), frame[slot]);
        };
      }
      case 'assign':
        return compileAssignment(statement, slots, runtime);
      case 'for': {
        const body = compileStatements(statement.body, slots, insideLoop(runtime, statement.bindings), own);
        const loop =
          runtime.compileFor?.(statement, body) ??
          compileLoop(statement.bindings, body, slots, runtime, statement.body);
        return (frame) => {
          loop(frame);
          consumeBreak(interpreter);
        };
      }
      case 'break':
        return () => {
          interpreter.isBreaking = true;
        };
      case 'return': {
        const value = compile(statement.value, slots, runtime);
        return (frame) => {
          interpreter.returned = value(frame);
          interpreter.isBreaking = true;
        };
      }
      case 'while': {
        const continues = compileWhileCondition(statement, slots, runtime);
        const body = inner(statement.body);
        return (frame) => {
          for (let nDone = 0; continues(frame, nDone); nDone++) body(frame);
        };
      }
      case 'require': {
        const condition = compile(statement.condition, slots, runtime);
        const { at, message } = statement;
        return (frame) => {
          if (!condition(frame)) throw new BodyError('body/require', at, message);
        };
      }
      default:
        return own(statement, inner);
    }
  }
}

/** Outside of functions, an iteration of `while` counts as several statements, so that an endless loop that adds links or steps ends early. */
const STATEMENTS_PER_ITERATION = 50;

/** Whether a `while` loop has another iteration. No training carries a warning here, so its limit is an error. */
export function compileWhileCondition(
  { at, condition, limit, body }: Extract<BodyStatement, { do: 'while' }>,
  slots: Slots,
  runtime: BodyRuntime,
): (frame: Frame, nDone: number) => boolean {
  const { interpreter } = runtime;
  const limitOf = limit && compile(limit, slots, runtime);
  const holds = compile(condition, slots, runtime);
  const cost = runtime.enclosingFunction ? 1 : STATEMENTS_PER_ITERATION;
  const assigned = assignedNames(body);
  const isConstant =
    !hasBreak(body) &&
    !hasReturn(body) &&
    !drawsRandomly(condition, runtime) &&
    ![...namesIn(condition)].some((name) => assigned.has(name));
  return (frame, nDone) => {
    if (consumeBreak(interpreter)) return false;
    interpreter.at = at;
    spend(interpreter, cost);
    if (!holds(frame)) return false;
    if (limitOf && nDone >= Number(limitOf(frame))) {
      const message = `the condition of this \`while\` still holds at its limit of ${nDone} passes`;
      throw new BodyError('body/endless', at, message, 'raise the limit after `within`');
    }
    if (isConstant) {
      const message = 'this `while` never ends, because its body assigns no variable that its condition reads';
      throw new BodyError(
        'body/endless',
        at,
        message,
        'update a variable of the condition inside the loop, or leave it with `break`',
      );
    }
    return true;
  };
}

/** Returns whether a `break` or `return` is pending, and ends the `break`. */
export function consumeBreak(interpreter: Interpreter): boolean {
  const { isBreaking } = interpreter;
  interpreter.isBreaking = interpreter.returned !== undefined;
  return isBreaking;
}

export function insideLoop(runtime: BodyRuntime, bindings: readonly BodyBinding[]): BodyRuntime {
  const names = bindings.flatMap(({ values }) => (values.op === 'span' ? [] : [...namesIn(values)]));
  return { ...runtime, iterated: [...(runtime.iterated ?? []), ...names] };
}

/** Later bindings vary faster and may read earlier ones. `statements` are the source of `body`. A `break` stays pending. */
export function compileLoop(
  bindings: readonly BodyBinding[],
  body: Run,
  slots: Slots,
  runtime: BodyRuntime,
  statements: readonly BodyStatement[] = [],
): Run {
  const { interpreter } = runtime;
  return bindings.reduceRight<Run>((run, { name, values }) => {
    if (values.op === 'span') {
      const bounds = compileBounds(values, slots, runtime);
      const slot = slotOf(slots, name);
      const runBlocks = run === body ? runtime.compileBlocks?.(name, statements) : undefined;
      return (frame) => {
        const { start, step, length } = bounds(frame);
        for (let i = runBlocks?.(frame, start, step, length) ?? 0; i < length && !interpreter.isBreaking; i++) {
          spend(interpreter);
          frame[slot] = start + i * step;
          run(frame);
        }
      };
    }
    const list = compileIterated(values, slots, runtime, statements);
    const slot = slotOf(slots, name);
    return (frame) => {
      for (const value of list(frame) as readonly unknown[]) {
        spend(interpreter);
        frame[slot] = value;
        run(frame);
        if (interpreter.isBreaking) return;
      }
    };
  }, body);
}
