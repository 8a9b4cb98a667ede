/**
 * Finds the learning rates of an optimizer. In a body they are recognized by their use: a parameter that scales a
 * gradient, or a value computed from one, which is subtracted from the weights.
 */
import { type Body, statementsIn } from '../../api/body.ts';
import type { Expr, KindValue, Value } from '../../api/expr.ts';
import { isKindValue } from '../../base/expr/evaluate.ts';
import { normalForm } from '../../base/expr/normal-form.ts';
import { namesIn, partsOf, subexpressions } from '../../base/expr/walk.ts';

/** Built-in kinds and plugins have no body to read, so the name of their parameter says it. */
const RATE_PARAMETER = /^(lr|rate|learningRate|stepSize|gamma|eta)$|Lr$/;

/** Also those of inner optimizers. */
export function learningRatesIn(value: Value): readonly unknown[] {
  if (!isKindValue(value)) return [];
  const rates = rateParametersOf(value);
  return Object.entries(value.args).flatMap(([name, arg]) =>
    rates.includes(name) ? [arg] : learningRatesIn(arg as Value),
  );
}

/** The names of the optimizer's own parameters that are learning rates. */
export function rateParametersOf({ args, body }: KindValue): readonly string[] {
  const names = Object.keys(args);
  const numbers = names.filter((name) => typeof args[name] === 'number');
  const used = body ? rateParameters(body, numbers) : [];
  return names.filter((name) => (used.length > 0 ? used.includes(name) : RATE_PARAMETER.test(name)));
}

interface Assignment {
  readonly name: string;
  readonly value: Expr;
}

function rateParameters(body: Body, parameters: readonly string[]): readonly string[] {
  const assignments = statementsIn(body.statements).flatMap((one): Assignment[] =>
    one.do !== 'measure' && 'name' in one && 'value' in one ? [{ name: one.name, value: normalForm(one.value) }] : [],
  );
  const weights = closure('x', assignments, ({ value }, found) => isWeights(value, found));
  const gradients = closure(
    'gradient',
    assignments,
    ({ name, value }, found) => !weights.has(name) && hasGradient(value, found),
  );

  /** The parameters to which a term is proportional. */
  function factorsOf(term: Expr, seen: readonly string[] = []): readonly string[] {
    const of = (part: Expr): readonly string[] => factorsOf(part, seen);
    if (term.op === 'name') {
      if (parameters.includes(term.name)) return [term.name];
      const own = assignments.filter(({ name }) => name === term.name && !seen.includes(name));
      return own.flatMap(({ value }) => factorsOf(value, [...seen, term.name]));
    }
    if (term.op === 'if') return [term.whenTrue, term.whenFalse].flatMap(of);
    if (term.op === 'unary' || isMean(term)) return of(partsOf(term)[0]);
    if (term.op !== 'binary') return term.op === 'call' && term.fn === 'min' ? term.args.flatMap(of) : [];
    return term.operator === '*' ? partsOf(term).flatMap(of) : term.operator === '/' ? of(term.left) : [];
  }

  const all = assignments.flatMap(({ value }) => subexpressions(value));
  const sums = all
    .filter((expr) => expr.op === 'binary')
    .filter(({ operator }) => operator === '+' || operator === '-');
  const updates = sums.filter(({ left, right }) => isWeights(left, weights) && hasGradient(right, gradients));
  const passedOn = all.flatMap((expr) =>
    expr.op === 'kind'
      ? Object.entries(expr.args).flatMap(([name, arg]) => (RATE_PARAMETER.test(name) ? [arg] : []))
      : [],
  );
  // The most usual form decides: `x - lr * g`, then `x + lr * d`, then `m = beta * m - lr * g`.
  const candidates = [
    [...passedOn, ...updates.filter(({ operator }) => operator === '-').map(({ right }) => right)],
    updates.map(({ right }) => right),
    assignments.flatMap(({ name, value }) =>
      (sums.some((sum) => sum === value) ? partsOf(value) : []).filter(
        (term) => hasGradient(term, gradients) && !namesIn(term).has(name),
      ),
    ),
  ];
  return candidates.map((terms) => terms.flatMap((term) => factorsOf(term))).find(({ length }) => length > 0) ?? [];
}

/** `first`, and the variables that get their value from it. */
function closure(
  first: string,
  assignments: readonly Assignment[],
  passesOn: (assignment: Assignment, found: ReadonlySet<string>) => boolean,
): ReadonlySet<string> {
  const found = new Set([first]);
  for (let size = 0; size < found.size; ) {
    size = found.size;
    for (const assignment of assignments) if (passesOn(assignment, found)) found.add(assignment.name);
  }
  return found;
}

const isMean = (expr: Expr): boolean => expr.op === 'call' && ['average', 'mix'].includes(expr.fn);

const isGradient = (expr: Expr): boolean => expr.op === 'call' && expr.fn === 'gradientAt';

const hasGradient = (expr: Expr, gradients: ReadonlySet<string>): boolean =>
  subexpressions(expr).some((part) => isGradient(part) || (part.op === 'name' && gradients.has(part.name)));

/** A point in the space of the weights, such as `mix(x)` or `(1 - decay) * x`. */
function isWeights(expr: Expr, weights: ReadonlySet<string>): boolean {
  if (expr.op === 'name') return weights.has(expr.name);
  if (expr.op === 'call' && !isMean(expr)) return false;
  const [first, second] = partsOf(expr).map((part) => isWeights(part, weights));
  if (expr.op !== 'binary') return first === true;
  return expr.operator === '*'
    ? first !== second
    : first && !(expr.operator === '-' && expr.right.op === 'name' && second);
}
