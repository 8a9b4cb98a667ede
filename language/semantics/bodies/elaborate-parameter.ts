/** The default of a parameter: a constant of its type, inside its range. Evaluated once. */

import type { Expr } from '../../../runtime/api/expr.ts';
import { checkParamValue } from '../../../runtime/base/expr/check-param.ts';
import type * as ast from '../../generated/ast.ts';
import { BROKEN, type Context, constantOf, type Elaborated, type Spot } from '../context.ts';
import { outOfRange, simpleError } from '../issues.ts';
import { brokenImport } from '../names/broken-import.ts';
import { wholeModel } from '../names/visible-declarations.ts';
import { elaborateInPlace } from '../values/elaborate-expression.ts';
import { paramOfType, typeOfName } from './type-names.ts';

/** The default for a call that omits the argument. For an error in an imported file, only its existence is reported. */
export function usedDefault(parameter: ast.Parameter, usedAt: Spot, context: Context): Expr | undefined {
  const { expr } = elaborateDefault(parameter, context);
  if (!expr && parameter.default && wholeModel(parameter) !== context.model)
    context.report({ ...brokenImport(parameter.$container, parameter), spot: usedAt });
  return expr;
}

/**
 * Has no expression where there is no default, or an error in it. The error belongs to the declaration, but leaves its
 * body usable.
 */
export function elaborateDefault(parameter: ast.Parameter, caller: Context): Elaborated {
  const context = { ...caller, report: wholeModel(parameter) === caller.model ? caller.reportOf(parameter) : () => {} };
  const known = context.declarations.get(parameter);
  if (known === 'open') {
    const message = `the default of \`${parameter.name}\` depends on itself`;
    context.report({ ...simpleError('name/cycle', message), spot: { node: parameter } });
    return BROKEN;
  }
  if (known) return known;
  context.declarations.set(parameter, 'open');
  // A default can read earlier parameters before their body is elaborated.
  for (const one of parameter.$container.parameters) context.locals.set(one, typeOfName(one.type));
  const found = elaborateInPlace(parameter.default, { ...context, phase: 'constant' });
  const param = paramOfType(parameter.type, '');
  const value = param && constantOf(found.expr);
  const problem = value === undefined ? undefined : checkParamValue(param!, value);
  if (problem) context.report({ ...outOfRange(`\`${parameter.name}\``, problem), spot: { node: parameter.default! } });
  const result = problem ? BROKEN : found;
  context.declarations.set(parameter, result);
  return result;
}
