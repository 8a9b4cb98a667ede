/** Reads the calls that enclose a column or a `measure` to state its direction or display: `asPercent(lowerIsBetter(v))`. */
import type { AstNode } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import type { MetricInfo } from '../../../runtime/api/run.ts';
import { FOLDS, type FoldInfo } from '../../../runtime/base/expr/folds.ts';
import * as ast from '../../generated/ast.ts';
import { localsAround } from '../bodies/body-locals.ts';
import type { Context } from '../context.ts';
import { simpleError } from '../issues.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { referredName } from '../names/referred-name.ts';

export interface StatedTraits extends Pick<MetricInfo, 'better' | 'display'> {
  /** The expression inside these calls. */
  readonly value: ast.Expression;
}

/** `undefined` if the file or a plugin gives the name another meaning. */
function statingFold(call: ast.Call, catalog: Catalog | undefined): FoldInfo | undefined {
  if (!ast.isNameReference(call.callee)) return undefined;
  const name = referredName(call.callee);
  const fold = FOLDS.find((one) => one.over === 'nothing' && one.name === name);
  if (!fold || catalog?.functions?.some((fn) => fn.name === name)) return undefined;
  return declarationsNamed(call, name).length + localsAround(call, name).length === 0 ? fold : undefined;
}

/** Of two calls that state the same trait, the outer one counts. */
export function statedTraits(value: ast.Expression, catalog: Catalog): StatedTraits {
  const fold = ast.isCall(value) && value.args.length === 1 ? statingFold(value, catalog) : undefined;
  if (!fold || !ast.isCall(value)) return { value };
  const inner = statedTraits(value.args[0].value, catalog);
  return { value: inner.value, better: fold.better ?? inner.better, display: fold.display ?? inner.display };
}

/** Reports a call that states a display around another one. Returns whether there is none. */
export function checkSingleDisplay(value: ast.Expression, context: Context): boolean {
  const fold = ast.isCall(value) && value.args.length === 1 ? statingFold(value, context.catalog) : undefined;
  if (!fold || !ast.isCall(value)) return true;
  const inner = value.args[0].value;
  if (!fold.display || !statedTraits(inner, context.catalog).display) return checkSingleDisplay(inner, context);
  const message = `\`${fold.name}\` encloses a value that already states its display`;
  context.report({ ...simpleError('type/mismatch', message, 'keep one of the two calls'), spot: { node: value } });
  return false;
}

/** The node that has this expression as its value, apart from enclosing calls that state traits. */
export function ownerOfValue(node: AstNode): AstNode | undefined {
  const call = ast.isArgument(node.$container) ? node.$container.$container : undefined;
  return ast.isCall(call) && statingFold(call, undefined) ? ownerOfValue(call) : node.$container;
}
