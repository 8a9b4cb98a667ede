/** Converts the statements of a `fn` to one expression, by executing them with expressions as values. */
import { type BodyStatement, type FunctionDefinition, statementsIn } from '../../api/body.ts';
import type { Expr, Value } from '../../api/expr.ts';
import { isRecursiveCall } from './call-names.ts';
import { type Comprehension, exprsOfStatement, subexpressions } from './walk.ts';

export type Variables = ReadonlyMap<string, Expr>;

export interface PartialEvaluator {
  /** The normal form of an expression, with the values of the variables in it. */
  reduce(expr: Expr, variables: Variables): Expr;
  constantOf(reduced: Expr): Value | undefined;
  /** The loop variables of each iteration; `undefined` if their number is unknown or large. */
  iterations(bindings: Comprehension['bindings'], variables: Variables): readonly Variables[] | undefined;
  /** Counts a step of work, and tells whether the limit allows it. */
  mayContinue(): boolean;
}

/** A statement, or the start of an iteration. */
type Step = BodyStatement | { readonly do: 'iterate'; readonly variables: Variables };

/** Each branch on an unknown condition can double the expression. */
const MAX_NESTED_BRANCHES = 50;

/** `undefined` for recursion, `while`, `break`, and for loops, indices and requirements that depend on unknown values. */
export function returnedExpr(
  { statements }: FunctionDefinition,
  args: Variables,
  evaluator: PartialEvaluator,
): Expr | undefined {
  if (!evaluator.mayContinue()) return undefined;
  const isRecursive = statementsIn(statements).flatMap(exprsOfStatement).flatMap(subexpressions).some(isRecursiveCall);
  return isRecursive ? undefined : execute(statements, args, evaluator, 0);
}

function execute(
  steps: readonly Step[],
  start: Variables,
  evaluator: PartialEvaluator,
  depth: number,
): Expr | undefined {
  const variables = new Map(start);
  const reduce = (expr: Expr): Expr => evaluator.reduce(expr, variables);
  const pending = [...steps];
  for (let step = pending.shift(); step && evaluator.mayContinue(); step = pending.shift()) {
    switch (step.do) {
      case 'iterate':
        for (const [name, value] of step.variables) variables.set(name, value);
        break;
      case 'let':
        variables.set(step.name, reduce(step.value));
        break;
      case 'assign': {
        const indices = step.indices.map((index) => Number(evaluator.constantOf(reduce(index))));
        const value = withItem(variables.get(step.name), indices, reduce(step.value));
        if (!value) return undefined;
        variables.set(step.name, value);
        break;
      }
      case 'for': {
        const { bindings, body } = step;
        // The body can change the range of a later variable.
        const inner = bindings.length > 1 ? [{ ...step, bindings: bindings.slice(1) }] : body;
        const rows = evaluator.iterations(bindings.slice(0, 1), variables);
        if (!rows) return undefined;
        pending.unshift(...rows.flatMap((row): Step[] => [{ do: 'iterate', variables: row }, ...inner]));
        break;
      }
      case 'if': {
        const condition = reduce(step.condition);
        const holds = evaluator.constantOf(condition);
        if (holds !== undefined) {
          pending.unshift(...(holds ? step.whenTrue : step.whenFalse));
          break;
        }
        if (depth === MAX_NESTED_BRANCHES) return undefined;
        const whenTrue = execute([...step.whenTrue, ...pending], variables, evaluator, depth + 1);
        const whenFalse = whenTrue && execute([...step.whenFalse, ...pending], variables, evaluator, depth + 1);
        return whenTrue && whenFalse && { op: 'if', condition, whenTrue, whenFalse };
      }
      case 'require':
        if (evaluator.constantOf(reduce(step.condition)) !== true) return undefined;
        break;
      case 'return':
        return reduce(step.value);
      default:
        return undefined;
    }
  }
  return undefined;
}

function withItem(list: Expr | undefined, [index, ...rest]: readonly number[], item: Expr): Expr | undefined {
  if (index === undefined) return item;
  if (list?.op !== 'list' || !list.items[index]) return undefined;
  const changed = withItem(list.items[index], rest, item);
  return changed && { op: 'list', items: list.items.with(index, changed) };
}
