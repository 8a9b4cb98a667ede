/**
 * Runs the statements of a `fn` outside of bodies, for arguments that the checker does not know: results, and the values
 * of a search. Other calls are compiled by `runtime/bodies`.
 */
import type { BodyBinding, BodyStatement, FunctionDefinition } from '../../api/body.ts';
import type { Value } from '../../api/expr.ts';
import { createLruCache, type LruCache } from '../numbers/lru-cache.ts';
import { writtenName } from './call-names.ts';
import { asBoolean, EMPTY_SCOPE, evaluate, type Scope } from './evaluate.ts';
import { EvaluationError, FunctionError, inFunction, MAX_CALL_DEPTH, recursionError } from './evaluation-error.ts';
import { asList } from './list-functions.ts';
import { itemAt, MOST_ITEMS } from './lists.ts';
import type { CallExpr } from './walk.ts';

export interface FunctionCall {
  readonly name: string;
  readonly definition: FunctionDefinition;
  readonly depth: number;
  readonly variables: Map<string, Value>;
  /** Blocks and list items that are left for the outermost call. */
  readonly budget: { left: number };
  /** The current statement. */
  at: number;
}

type FunctionScope = Scope & { readonly caller: FunctionCall };

/** How a block has ended, if it has ended early. */
type Exit = 'break' | { readonly value: Value } | undefined;

/** A call takes about as long as this number of blocks. */
const CALL_COST = 10;

const MAX_CACHED_CALLS = 10_000;

/** Reports evaluate a column many times. */
const caches = new WeakMap<FunctionDefinition, LruCache<{ readonly value: Value } | EvaluationError>>();

export function callDeclared(call: CallExpr, scope: Scope): Value {
  const args = call.args.map((arg) => evaluate(arg, scope));
  const { definition } = call;
  if (scope.caller || !definition) return runFunction(call, args, scope.caller);
  const cache = caches.get(definition) ?? createLruCache(MAX_CACHED_CALLS, () => 1);
  caches.set(definition, cache);
  const key = JSON.stringify(args, (_, value) => (typeof value === 'number' ? [String(value)] : value));
  const outcome = cache.get(key, () => {
    try {
      return { value: runFunction(call, args, undefined) };
    } catch (error) {
      if (error instanceof EvaluationError) return error;
      throw error;
    }
  });
  if (outcome instanceof EvaluationError) throw outcome;
  return outcome.value;
}

function runFunction(expr: CallExpr, args: readonly Value[], caller: FunctionCall | undefined): Value {
  if (caller && caller.depth >= MAX_CALL_DEPTH) throw recursionError(caller);
  const definition = expr.definition ?? (caller as FunctionCall).definition;
  const variables = new Map(definition.params.map((name, i) => [name, args[i]]));
  const budget = caller?.budget ?? { left: MOST_ITEMS };
  const call = { name: writtenName(expr.fn), definition, depth: (caller?.depth ?? 0) + 1, variables, budget, at: 0 };
  const scope = { lookup: (name: string) => variables.get(name) as Value, at: EMPTY_SCOPE.at, budget, caller: call };
  budget.left -= CALL_COST;
  try {
    // The checker has verified that every path ends with `return`.
    return (runBlock(definition.statements, scope) as { readonly value: Value }).value;
  } catch (error) {
    throw inFunction(error, call);
  }
}

function runBlock(statements: readonly BodyStatement[], scope: FunctionScope): Exit {
  if (--scope.caller.budget.left < 0)
    throw new EvaluationError(
      'the call takes too long for arguments from results or a search; check that its loops and recursion end',
    );
  for (const statement of statements) {
    scope.caller.at = statement.at;
    const exit = runStatement(statement, scope);
    if (exit) return exit;
  }
  return undefined;
}

function runStatement(statement: BodyStatement, scope: FunctionScope): Exit {
  const { variables } = scope.caller;
  switch (statement.do) {
    case 'let':
      variables.set(statement.name, evaluate(statement.value, scope));
      return undefined;
    case 'assign': {
      const indices = statement.indices.map((index) => evaluate(index, scope));
      variables.set(statement.name, withItem(scope.lookup(statement.name), indices, evaluate(statement.value, scope)));
      return undefined;
    }
    case 'if':
      return runBlock(
        asBoolean(evaluate(statement.condition, scope), 'if') ? statement.whenTrue : statement.whenFalse,
        scope,
      );
    case 'for':
      return afterLoop(runLoop(statement.bindings, statement.body, scope));
    case 'while': {
      let exit: Exit;
      while (!exit && asBoolean(evaluate(statement.condition, scope), 'while')) exit = runBlock(statement.body, scope);
      return afterLoop(exit);
    }
    case 'require':
      if (evaluate(statement.condition, scope)) return undefined;
      throw new FunctionError('body/require', statement.message, scope.caller);
    case 'break':
      return 'break';
    case 'return':
      return { value: evaluate(statement.value, scope) };
    default:
      throw new Error(`expected a statement of a function, found \`${statement.do}\``);
  }
}

const afterLoop = (exit: Exit): Exit => (exit === 'break' ? undefined : exit);

function runLoop(
  [binding, ...rest]: readonly BodyBinding[],
  body: readonly BodyStatement[],
  scope: FunctionScope,
): Exit {
  if (!binding) return runBlock(body, scope);
  for (const value of asList(evaluate(binding.values, scope), 'in')) {
    scope.caller.variables.set(binding.name, value);
    const exit = runLoop(rest, body, scope);
    if (exit) return exit;
  }
  return undefined;
}

function withItem(list: Value, [index, ...rest]: readonly Value[], item: Value): Value {
  if (index === undefined) return item;
  const changed = withItem(itemAt(list, index), rest, item);
  return (list as readonly Value[]).with(index as number, changed);
}
