/**
 * Writes the best values of several searches, so that each combination of the varied axes keeps its own. An item such
 * as `sgd(lr)` gets its value in place. A setting that other lines read becomes `let lr = if method == ...`.
 */

import type { AstNode } from 'langium';
import type { AxisValue } from '../../../runtime/api/run.ts';
import type { FoundValues, OffsetEdit } from '../../../runtime/api/write-request.ts';
import { parseQuantity } from '../../../runtime/base/units/quantity.ts';
import * as ast from '../../generated/ast.ts';
import { calleeName } from '../../semantics/expectation.ts';
import { itemsOfAxis } from '../../semantics/lines/axis-items.ts';
import { canonicalText } from '../../semantics/values/canonical-text.ts';
import { isOfSearch, namesAt, nodesIn, removal, valuePrinter } from './best-values.ts';

type Searches = NonNullable<FoundValues['searches']>;

/** Arguments of charts that take an axis, which a column cannot replace. */
const AXIS_ARGUMENTS = ['x', 'y', 'series', 'row', 'column', 'facet', 'over'];

export function valuesBySearchEdits(
  text: string,
  { statements }: ast.Experiment,
  searches: Searches,
  axes: FoundValues['axes'],
): readonly OffsetEdit[] {
  const lines = statements.filter(ast.isVary);
  const searched = lines.flatMap((line) => (line.searched ? line.axes : []));
  const varied = lines.flatMap((line) => (line.searched ? [] : line.axes));
  const print = valuePrinter(lines, axes);
  const lets = statements.filter(ast.isLetDeclaration);
  const settingAt = (node: AstNode): ast.Axis | undefined => searched.find(({ name }) => namesAt(node).includes(name));

  /** The value of a setting in these searches. `known` are the axes that its conditions may read. */
  function settingText(setting: ast.Axis, some: Searches, known: readonly ast.Axis[]): string {
    // A search without a result gets the first candidate, not the value of another one.
    const first = (itemsOfAxis(setting)[0] ?? setting.$container.values.start).$cstNode?.text ?? '';
    const cases = some
      .filter(({ values }) => !values || setting.name in values)
      .map(({ at, values }) => ({ at, value: values ? print(values, setting.name) : first }));
    const decide = (by: readonly ast.Axis[]): boolean =>
      cases.every((a) => cases.every((b) => a.value === b.value || by.some(({ name }) => a.at[name] !== b.at[name])));
    let needed = known;
    for (const axis of known.toReversed()) {
      const others = needed.filter((one) => one !== axis);
      if (decide(others)) needed = others;
    }
    const last = cases.at(-1)?.value ?? first;
    const branches = cases
      .filter(({ value }) => value !== last)
      .map(
        ({ at, value }) =>
          `if ${needed.map((axis) => `${axis.name} == ${axisText(axis, at)}`).join(' and ')} then ${value} else `,
      );
    return [...new Set(branches), last].join('');
  }

  function axisText(axis: ast.Axis, at: FoundValues['values']): string {
    const value = at[axis.name];
    const item = itemNamed(axis, value);
    if (item) return itemText(axis, item);
    const rounded = print(at, axis.name);
    if (typeof value !== 'number' || (parseQuantity(rounded)?.value ?? Number(rounded)) === value) return rounded;
    return `${value} ${axes.find(({ name }) => name === axis.name)?.unit ?? ''}`.trim();
  }

  /** Also through `let` lines. `seen` ends a cycle in a text that has errors. */
  const readsSetting = (node: AstNode, seen: readonly AstNode[] = []): boolean =>
    nodesIn([node]).some(
      (one) =>
        settingAt(one) ||
        lets.some(
          (line) =>
            namesAt(one).includes(line.name) && !seen.includes(line) && readsSetting(line.value, [...seen, line]),
        ),
    );

  function itemText(axis: ast.Axis, item: ast.Expression): string {
    const own = searches.filter(({ at }) => itemNamed(axis, at[axis.name]) === item);
    // Lines cannot read each other, so of two that get values, only the later one reads the other.
    const known = varied.filter(
      (one) =>
        one.$container !== axis.$container &&
        (varied.indexOf(one) < varied.indexOf(axis) || !readsSetting(one.$container)),
    );
    const filled = (node: ast.Expression, open: readonly ast.LetDeclaration[]): string =>
      replaced(node, (reference) => {
        const setting = settingAt(reference);
        if (setting) return settingText(setting, own, known);
        const column = open.find(({ name, value }) => namesAt(reference).includes(name) && readsSetting(value));
        return (
          column &&
          filled(
            column.value,
            open.filter((one) => one !== column),
          )
        );
      });
    return filled(item, lets);
  }

  const replace = ({ $cstNode: node }: AstNode, written: string): OffsetEdit => ({
    start: node!.offset,
    end: node!.end,
    text: written,
  });
  const others = nodesIn(statements.filter((line) => !ast.isVary(line) && !ast.isGoal(line)));
  const ofItems = varied.flatMap((axis) => {
    const selections = others.flatMap((node) => selectionsOf(axis, node));
    return [...itemsOfAxis(axis), ...selections].flatMap((node) => {
      const item = itemNamed(axis, canonicalText(node));
      return item && readsSetting(axis.$container) ? [replace(node, itemText(axis, item))] : [];
    });
  });
  const remaining = others.filter(
    ({ $cstNode: node }) => !ofItems.some(({ start, end }) => node && node.offset >= start && node.end <= end),
  );

  function declarationOf(setting: ast.Axis): readonly string[] {
    const reads = remaining.filter((node) => settingAt(node) === setting);
    if (reads.length === 0) return [];
    const value = settingText(setting, searches, varied);
    const isColumn =
      value.startsWith('if ') &&
      !reads.some(needsAxis) &&
      searches.every(({ values }) => typeof values?.[setting.name] !== 'string');
    return [isColumn ? `let ${setting.name} = ${value}` : `vary ${setting.name} = [${value}]`];
  }
  const ofLines = statements.filter(isOfSearch).map((line) => {
    const declarations = ast.isVary(line) ? line.axes.flatMap(declarationOf) : [];
    const indent = ' '.repeat(line.$cstNode!.range.start.character);
    return declarations.length > 0 ? replace(line, declarations.join(`\n${indent}`)) : removal(text, line.$cstNode!);
  });
  return searched.length > 0 ? [...ofItems, ...ofLines].sort((a, b) => a.start - b.start) : [];
}

/** The label of an item is its text, or the name of its kind. */
function itemNamed(axis: ast.Axis, label: AxisValue): ast.Expression | undefined {
  const items = itemsOfAxis(axis);
  return (
    items.find((item) => canonicalText(item) === label) ??
    items.find((item) => ast.isCall(item) && calleeName(item) === label)
  );
}

/** `sgd` in `loss[method: sgd]` and in `method == sgd`. */
function selectionsOf({ name }: ast.Axis, node: AstNode): readonly ast.Expression[] {
  if (ast.isAxisArgument(node)) return namesAt(node).includes(name) ? [node.value] : [];
  const sides = ast.isComparison(node) ? [node.left, node.right] : [];
  return sides.filter((_, i) => namesAt(sides[1 - i]).includes(name));
}

const needsAxis = (node: AstNode): boolean =>
  ast.isAxisArgument(node) ||
  (ast.isList(node.$container) && needsAxis(node.$container)) ||
  (ast.isArgument(node.$container) && AXIS_ARGUMENTS.includes(node.$container.name ?? ''));

/** The text of an expression with other texts in the place of some names. */
function replaced(node: ast.Expression, textOf: (reference: ast.NameReference) => string | undefined): string {
  const { text, offset } = node.$cstNode!;
  const references = nodesIn([node])
    .filter(ast.isNameReference)
    .sort((a, b) => b.$cstNode!.offset - a.$cstNode!.offset);
  return references.reduce((all, reference) => {
    const value = textOf(reference);
    if (value === undefined) return all;
    const isClear = ast.isArgument(reference.$container) || /^[\w.]+$/.test(value);
    const { offset: start, end } = reference.$cstNode!;
    return all.slice(0, start - offset) + (isClear ? value : `(${value})`) + all.slice(end - offset);
  }, text);
}
