/** Writes the optimizer of a method with a name in the place of its learning rate. */
import { AstUtils } from 'langium';
import type { Catalog, ParamValue } from '../../../../runtime/api/descriptor.ts';
import type { KindValue, Value } from '../../../../runtime/api/expr.ts';
import { limitsOf } from '../../../../runtime/base/expr/check-param.ts';
import { isKindValue } from '../../../../runtime/base/expr/evaluate.ts';
import type { ExperimentGrid } from '../../../../runtime/base/expr/grid.ts';
import { sameContent } from '../../../../runtime/base/expr/same-value.ts';
import { descriptorOf } from '../../../../runtime/bodies/kind-of-value.ts';
import { ratePathOf, withRate } from '../../../../runtime/report/tuned/main-rate.ts';
import * as ast from '../../../generated/ast.ts';
import { referredName } from '../../../semantics/names/referred-name.ts';
import { argumentsOf } from '../../../semantics/usage/written-calls.ts';
import { originsOf } from '../../../semantics/values/origins.ts';
import { applyEdits } from '../../../syntax/source-tokens.ts';
import { valueSource } from '../change/value-source.ts';

export interface Method {
  readonly catalog: Catalog;
  readonly grid: ExperimentGrid;
  /** The name of the new axis. */
  readonly rate: string;
  readonly points: readonly number[];
  /** At these points. */
  readonly optimizers: readonly KindValue[];
  /** The cells of its row, by axis. */
  readonly items: Readonly<Record<string, ast.Expression>>;
}

/** Keeps the user's spelling. `undefined` if the call is computed by a function or chosen by a condition. */
export function writtenSource(method: Method, start: ast.Expression): string | undefined {
  const { items, catalog, optimizers } = method;

  function sourceAt(site: ast.Expression, value: KindValue, [name, ...rest]: readonly string[]): string | undefined {
    if (name === undefined) return withItems(site, items);
    const [origin, other] = originsOf({ node: site }, { category: 'optimizer', items });
    if (!origin || other || origin.caller) return undefined;
    const { node } = origin;
    const args = ast.isCall(node) ? argumentsOf(node, value.kind, catalog) : [];
    const argument = args.find((one) => one.name === name)?.argument.value;
    if (!argument) return undefined;
    const text = rest.length > 0 ? sourceAt(argument, value.args[name] as KindValue, rest) : rateSource(method);
    return text && withItems(node, items, { node: argument, text });
  }

  return sourceAt(start, optimizers[0], ratePathOf(optimizers[0]));
}

/** From the values of the plan. An argument that changes with another axis gets its name. */
export function plannedSource(method: Method): string {
  const { grid, points, optimizers, catalog } = method;

  function withAxes(values: readonly ParamValue[]): ParamValue {
    const [first] = values;
    if (values.every((value) => sameContent(value, first))) return first;
    const axis = grid.axes.find(({ name }) => points.every((at, i) => sameContent(grid.valueAt(at, name), values[i])));
    if (axis || !values.every((value) => isKindValue(value as Value))) return axis?.name ?? first;
    const kinds = values as readonly KindValue[];
    const args = Object.keys(kinds[0].args).map((name) => [name, withAxes(kinds.map((kind) => kind.args[name]))]);
    return { ...kinds[0], args: Object.fromEntries(args) };
  }

  return valueSource(withAxes(optimizers.map((one) => withRate(one, rateSource(method)))), undefined, catalog);
}

/** The grid can exceed the range of the parameter. */
function rateSource({ rate, optimizers: [optimizer], catalog }: Method): string {
  const path = ratePathOf(optimizer);
  const owner = path.slice(0, -1).reduce((outer, name) => outer.args[name] as KindValue, optimizer);
  const param = descriptorOf(owner, catalog)?.params[path[path.length - 1]];
  const max = param && limitsOf(param).max;
  return Number.isFinite(max) ? `min(${rate}, ${max})` : rate;
}

interface Replacement {
  readonly node: ast.Expression;
  readonly text: string;
}

/** The text of an expression, with the cells of the row instead of their axes. */
function withItems(outer: ast.Expression, items: Method['items'], replaced?: Replacement): string {
  const { text, offset } = outer.$cstNode!;
  const isInExperiment = AstUtils.hasContainerOfType(outer, ast.isExperiment);
  const cells = AstUtils.streamAst(outer)
    .filter(ast.isNameReference)
    .filter((node) => isInExperiment && Object.hasOwn(items, referredName(node)))
    .filter((node) => !AstUtils.hasContainerOfType(node, (around) => around === replaced?.node))
    .map((node) => ({ node, text: items[referredName(node)].$cstNode!.text }));
  const edits = [...cells, ...(replaced ? [replaced] : [])].map(({ node: { $cstNode }, text }) => ({
    start: $cstNode!.offset - offset,
    end: $cstNode!.end - offset,
    text,
  }));
  return applyEdits(
    text,
    edits.toSorted((a, b) => a.start - b.start),
  );
}
