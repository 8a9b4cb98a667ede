/** Checks the constant arguments of a built-in function against their ranges. Other values are checked at each point. */
import type { Expr } from '../../../runtime/api/expr.ts';
import { checkArguments } from '../../../runtime/base/expr/check-arguments.ts';
import type * as ast from '../../generated/ast.ts';
import { type Context, constantOf } from '../context.ts';
import { adviceForCall } from '../names/functions-elsewhere.ts';
import { paramIn, type Signature } from './signatures.ts';

/** `exprs` are by parameter; those after the last one have their defaults. */
export function checkConstantArguments(
  node: ast.Call,
  signature: Signature,
  exprs: readonly (Expr | undefined)[],
  context: Context,
): void {
  const values = signature.params.map((param, i) => {
    if (i >= exprs.length) return param.default;
    return param.takes === 'vector' || param.takes === 'value' ? undefined : constantOf(exprs[i]);
  });
  const finding = checkArguments(signature, values);
  if (!finding) return;
  const { code, severity = 'error', message, hint, param } = finding;
  // In NumPy and PyTorch, the arguments of `normal(0, sigma)` describe the distribution.
  const advice = adviceForCall(node);
  const isOtherMeaning = advice?.fixes?.some(({ replacement }) => replacement.includes(`${signature.name}()`));
  const argument = node.args.find((one) => paramIn(signature, one)?.name === param);
  const spot = { node: isOtherMeaning ? node : (argument?.value ?? node) };
  context.report({ code, severity, message, hint, ...(isOtherMeaning && advice), spot });
}
