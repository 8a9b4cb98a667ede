/** Adds the metrics that runs record for `stepsTo(...)` and `min(..., over: step)`. */
import type { Expr } from '../../../runtime/api/expr.ts';
import type { WatchSpec } from '../../../runtime/api/run.ts';
import { MAX_UNROLLED_ITEMS } from '../../../runtime/base/expr/returned-expr.ts';
import { withValues } from '../../../runtime/base/expr/substitute.ts';
import type * as ast from '../../generated/ast.ts';
import { type Context, sourceText } from '../context.ts';
import { withoutCatalog } from '../functions/precompute.ts';
import { code, simpleError } from '../issues.ts';
import { canonicalText } from './canonical-text.ts';
import { byIteration, iterationsRead } from './loop-iterations.ts';

type Watch = Omit<WatchSpec, 'name'> & { readonly unit: string };

/** Returns the expression that reads the metric, or `undefined` after an error. */
export function addWatch(node: ast.Call, watch: Watch, context: Context): Expr | undefined {
  const refuse = (errorCode: string, problem: string, hint: string): undefined => {
    context.report({ ...simpleError(errorCode, `${code(sourceText(node))} ${problem}`, hint), spot: { node } });
  };
  const iterations = iterationsRead(watch.condition, node, context);
  if (!iterations) {
    const problem = `is recorded during the run, so its loop needs a constant list of at most ${MAX_UNROLLED_ITEMS} values`;
    return refuse('name/not-yet', problem, 'loop over constants, and combine them with axes inside of the call');
  }
  const metrics: Expr[] = [];
  for (const { values, suffix } of iterations) {
    const condition = withoutCatalog(withValues(watch.condition, values), node, context);
    if (!condition) {
      const problem = 'calls a network function or a plugin, which cannot be evaluated at each step';
      return refuse('fn/unknown-arguments', problem, 'pass only constants and axes of `vary` to it');
    }
    const name = canonicalText(node) + suffix;
    context.watches.set(name, { name, ...watch, condition });
    metrics.push({ op: 'name', name });
  }
  return byIteration(iterations, metrics);
}
