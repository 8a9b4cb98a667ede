/**
 * Axes whose values cannot identify a point: those that read other axes, such as `[sgd(lr), adam(lr)]`, and files. The
 * grid then holds a label for each item, and each use of the axis becomes a conditional that selects the item by its
 * label. A run therefore reads only the settings of its own item.
 */
import { AstUtils } from 'langium';
import type { Expr } from '../../../runtime/api/expr.ts';
import { namesIn } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { BROKEN, type Context, type Elaborated, type LabelledItem } from '../context.ts';
import { calleeName } from '../expectation.ts';
import { replaceBy, simpleError } from '../issues.ts';
import { nearest } from '../names/nearest.ts';
import { type Type, UNKNOWN } from '../types.ts';
import { canonicalText } from '../values/canonical-text.ts';
import { elaborate, isDefined, literal } from '../values/elaborate-expression.ts';
import { calledAxis, itemsOfAxis } from './axis-items.ts';

/** Whether the experiment calls the axis, so that its items are names of kinds without their arguments. */
export function isCalledAxis(axis: ast.Axis, { catalog }: Context): boolean {
  const experiment = AstUtils.getContainerOfType(axis, ast.isExperiment);
  const calls = experiment ? nodesIn(experiment).filter(ast.isCall) : [];
  return calls.some((call) => calleeName(call) === axis.name && calledAxis(call, catalog));
}

/** The values of an axis in the grid. If they are labels, the items are added to `context.labelledAxes`. */
export function gridValues(
  axis: ast.Axis,
  type: Type,
  exprs: readonly (Expr | undefined)[],
  context: Context,
): readonly (Expr | undefined)[] {
  const isCalled = isCalledAxis(axis, context);
  const readsAxes = exprs.some((expr) => expr && namesIn(expr).size > 0);
  // Searched kinds are identified by their text: see `withExamples`.
  const isSearchedKind = axis.$container.searched && type.is === 'kind';
  if (!isCalled && type.is !== 'file' && (!readsAxes || isSearchedKind)) return exprs;
  const nodes = itemsOfAxis(axis);
  const items = labelsOf(nodes, type).map((label, i) => ({ label, node: nodes[i], expr: exprs[i] }));
  context.labelledAxes?.set(axis, items);
  return items.map(({ label, expr }) => (expr || isCalled ? literal(label) : undefined));
}

/** The name of a kind if no other item has it, the path of a file, or else the text of the item. */
function labelsOf(nodes: readonly ast.Expression[], type: Type): readonly string[] {
  const texts = nodes.map(textOf);
  const names = nodes.map((node, i) => (type.is === 'kind' && ast.isCall(node) && calleeName(node)) || texts[i]);
  return names.map((name, i) => (names.some((other, k) => other === name && texts[k] !== texts[i]) ? texts[i] : name));
}

const textOf = (node: ast.Expression): string => (ast.isText(node) ? (node.value ?? '') : canonicalText(node));

/** The value of an axis where its name is used. Charts and comparisons read the label of a kind or file. */
export function axisAt(node: ast.NameReference, axis: ast.Axis, context: Context): Elaborated {
  const type = context.axisTypes.get(axis) ?? UNKNOWN;
  const items = context.labelledAxes?.get(axis);
  const parent = node.$container;
  const isShown = ast.isComparison(parent) || (ast.isArgument(parent) && ast.isChart(parent.$container));
  const readsLabel = ast.isAxisArgument(parent) ? parent.axis?.ref === axis : isShown && isNamed(type);
  if (!items || readsLabel) return { type, expr: { op: 'name', name: axis.name } };
  const isCalled = isCalledAxis(axis, context);
  const values = items.map((item) => (isCalled ? elaborate(item.node, context).expr : item.expr));
  return { type, expr: selectedBy(axis, values, context) };
}

const isNamed = ({ is }: Type): boolean => is === 'kind' || is === 'file';

const NO_VALUE: Expr = { op: 'index', target: { op: 'list', items: [] }, indices: [{ op: 'literal', value: 0 }] };

/** `if method == "sgd" then values[0] else ...`. It reads the axis even if there is only one item. */
export function selectedBy(axis: ast.Axis, values: readonly (Expr | undefined)[], context: Context): Expr | undefined {
  const items = context.labelledAxes?.get(axis);
  if (!items || !values.every(isDefined)) return undefined;
  const left: Expr = { op: 'name', name: axis.name };
  // Results can be read with an axis that `--set` has changed. An unknown label then has no value.
  const isOpen = context.phase === 'result';
  return items.slice(0, isOpen ? items.length : Math.max(1, items.length - 1)).reduceRight(
    (whenFalse, { label }, i): Expr => {
      const condition: Expr = { op: 'binary', operator: '==', left, right: literal(label) };
      return { op: 'if', condition, whenTrue: values[i], whenFalse };
    },
    isOpen ? NO_VALUE : values[values.length - 1],
  );
}

/** The label in `loss[method: momentum]` or `method == momentum`; `undefined` if the place takes no label. */
export function labelAt(node: ast.Expression | undefined, context: Context): Elaborated | undefined {
  if (!node || !context.labelledAxes?.size) return undefined;
  const axis = axisSelectedBy(node, context);
  const items = axis && context.labelledAxes?.get(axis);
  if (!axis || !items) return undefined;
  const text = textOf(node);
  const item = items.find((one) => one.label === text || textOf(one.node) === text);
  if (item) return { type: context.axisTypes.get(axis) ?? UNKNOWN, expr: literal(item.label) };
  if (referredAxis(node)) return undefined;
  reportUnknownItem(node, axis, items, context);
  return BROKEN;
}

function axisSelectedBy(node: ast.Expression, context: Context): ast.Axis | undefined {
  const parent = node.$container;
  if (ast.isAxisArgument(parent)) return parent.axis?.ref;
  if (!ast.isComparison(parent)) return undefined;
  const axis = referredAxis(node === parent.left ? parent.right : parent.left);
  return axis && isNamed(context.axisTypes.get(axis) ?? UNKNOWN) ? axis : undefined;
}

export function referredAxis(node: ast.Expression | undefined): ast.Axis | undefined {
  const target = ast.isNameReference(node) ? node.target?.ref : undefined;
  return ast.isAxis(target) ? target : undefined;
}

function reportUnknownItem(
  node: ast.Expression,
  axis: ast.Axis,
  items: readonly LabelledItem[],
  context: Context,
): void {
  const written = canonicalText(node);
  const known = [...new Set(items.map((item) => (ast.isText(item.node) ? canonicalText(item.node) : item.label)))];
  const message = `\`${axis.name}\` has no value ${written} in this experiment`;
  const fixes = nearest(written, known).map(replaceBy);
  context.report({
    ...simpleError('axis/not-on-grid', message, `its values are ${known.join(', ')}`, fixes),
    spot: { node },
  });
}
