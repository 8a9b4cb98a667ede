/** Finds divisions by something that is 0 because `step` counts from 0, such as `1 - beta ^ step`. */

import type { Expr, Value } from '../../../api/expr.ts';
import { isDeclaredCall } from '../../../base/expr/call-names.ts';
import { EMPTY_SCOPE, EvaluationError, evaluate } from '../../../base/expr/evaluate.ts';
import { exprOfValue } from '../../../base/expr/expr-of-value.ts';
import { FUNCTIONS } from '../../../base/expr/functions.ts';
import { mapParts, partsOf } from '../../../base/expr/walk.ts';
import type { Block, BodyFinding, Program } from '../program.ts';

/** In step 0. `ofStep`: whether it depends on the step. */
interface Known {
  readonly value?: unknown;
  readonly ofStep: boolean;
}

export function checkFirstStep({ instructions, inputs }: Program): readonly BodyFinding[] {
  const step = inputs.get('step');
  const known = new Map<string, Known>(step ? [[step.name, { value: 0, ofStep: true }]] : []);
  const faulty = new Set<number>();

  /** `at`: the statement to report; absent where an infinite result is harmless or the division may not happen. */
  function knownOf(expr: Expr, at: number | undefined): Known {
    if (expr.op === 'literal') return { value: expr.value, ofStep: false };
    if (expr.op === 'name') return known.get(expr.name) ?? { ofStep: false };
    if (expr.op === 'if') {
      const { value, ofStep } = knownOf(expr.condition, at);
      return value === undefined ? { ofStep } : knownOf(value ? expr.whenTrue : expr.whenFalse, at);
    }
    const isBounded = expr.op === 'call' && FUNCTIONS.find(({ name }) => name === expr.fn)?.isUpperBounded;
    const parts = partsOf(expr).map((part) => knownOf(part, isBounded ? undefined : at));
    const ofStep = parts.some((part) => part.ofStep);
    if (expr.op === 'binary') {
      const [left, right] = parts;
      const divisor =
        expr.operator === '/' ? right : expr.operator === '^' && Number(right.value) < 0 ? left : undefined;
      if (divisor?.value === 0 && divisor.ofStep && at !== undefined) faulty.add(at);
      if (expr.operator === '^' && right.value === 0) return { value: 1, ofStep };
      if (expr.operator === '*' && parts.some(({ value }) => value === 0)) return { value: 0, ofStep };
    }
    // A `fn` with a loop or recursion can take too long for a key press.
    const isDeclared = expr.op === 'call' && isDeclaredCall(expr);
    const isLoop = expr.op === 'span' || expr.op === 'comprehension';
    if (isDeclared || isLoop || parts.some(({ value }) => value === undefined)) return { ofStep };
    const values = parts.map(({ value }) => value as Value);
    const constant = mapParts(expr, () => exprOfValue(values.shift() as Value));
    try {
      return { value: evaluate(constant, EMPTY_SCOPE), ofStep };
    } catch (error) {
      if (error instanceof EvaluationError) return { ofStep };
      throw error;
    }
  }

  /** `isGuarded`: under a condition on the step whose value is not known. */
  function visit(block: Block, isGuarded: boolean, isCertain: boolean): void {
    for (const one of block) {
      const at = isGuarded ? undefined : one.at;
      if (one.do === 'if') {
        const { value, ofStep } = knownOf(one.condition, at);
        const blocks = value === undefined ? [one.whenTrue, one.whenFalse] : [value ? one.whenTrue : one.whenFalse];
        for (const inner of blocks) {
          visit(inner, isGuarded || (ofStep && value === undefined), isCertain && value !== undefined);
        }
      } else if (one.do === 'set') {
        const found = knownOf(one.value, at);
        known.set(one.target.name, isCertain || one.declares ? found : { ofStep: found.ofStep });
        if (!isCertain && one.target.written === '') known.set(one.target.name, { ofStep: found.ofStep });
      } else if (one.do === 'for') visit(one.body, isGuarded || knownOf(one.values, at).ofStep, false);
      else if ('body' in one) visit(one.body, isGuarded, isCertain);
    }
  }

  visit(instructions, false, true);
  return [...faulty].map((statement) => ({
    code: 'method/first-step',
    severity: 'warning',
    message: 'this divides by 0 in the first step, because `step` counts from 0',
    hint: 'papers usually count from 1: write `let t = step + 1`',
    statement,
  }));
}
