/**
 * Elaborates `search` lines, whose values are chosen during the run: ranges without a step, and choices that read other
 * searched axes.
 */
import { type AstNode, AstUtils } from 'langium';
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import type { AxisGroup, Searched } from '../../../runtime/api/plan.ts';
import { rowsOf } from '../../../runtime/base/expr/axis-values.ts';
import { EvaluationError, evaluate, type Scope } from '../../../runtime/base/expr/evaluate.ts';
import { exprOfValue } from '../../../runtime/base/expr/expr-of-value.ts';
import { namesIn } from '../../../runtime/base/expr/walk.ts';
import * as ast from '../../generated/ast.ts';
import { type Context, constantOf, sourceText } from '../context.ts';
import { descriptorOfCall, expectedOfAxis, STEP_COUNT, STEP_LIMIT } from '../expectation.ts';
import { replaceBy, simpleError, warning } from '../issues.ts';
import { modelsOfCall } from '../operations/model-metrics.ts';
import { literal } from '../values/elaborate-expression.ts';
import { inferredCountsAt, realDefaultHint } from '../values/mistakes/inferred-count.ts';

type Between = Extract<Searched, { form: 'between' }>;

/** What a range without a step means after `search`; `undefined` after an error. */
export function elaborateBetween(
  { axes: [axis] }: ast.Vary,
  range: ast.Range,
  fromExpr: Expr,
  toExpr: Expr,
  context: Context,
): Between | undefined {
  const [from, end] = [constantOf(fromExpr), constantOf(toExpr)];
  if (typeof from !== 'number' || typeof end !== 'number') return undefined;
  const log = range.logarithmic;
  const whole = takesWholeNumbers(axis, context);
  const wrong = (message: string, hint?: string, fix?: string): undefined => {
    const fixes = fix === undefined ? [] : [replaceBy(fix)];
    context.report({ ...simpleError('search/range', message, hint, fixes), spot: { node: range } });
  };
  const [start, stop] = [sourceText(range.start), sourceText(range.end)];
  if (!Number.isFinite(from) || !Number.isFinite(end)) return wrong('a search range must have finite bounds');
  if (from > end) {
    const turned = `${stop} .. ${start}${log ? ' log' : ''}`;
    return wrong('the range is empty: it ends below its start', `write \`${turned}\``, turned);
  }
  const to = range.operator === '..' ? end : whole ? end - 1 : end - (end - from) * OPEN_END;
  if (from >= to)
    return wrong('the range is empty: a search needs two different bounds', 'write a fixed value instead');
  if (log && from <= 0) {
    const message = `a logarithmic range must start above 0, found \`${start}\``;
    return wrong(message, 'start above 0, or remove `log`', `${start} .. ${stop}`);
  }
  if (whole && !(Number.isInteger(from) && Number.isInteger(to))) {
    const [hint] = inferredCountsAt(range).map(realDefaultHint);
    return wrong(`\`${axis.name}\` is an integer, so the bounds of its range must be integers`, hint);
  }
  const integer = !whole && /^[\d_]+$/.test(start + stop) ? integerArgumentOf(axis, context) : undefined;
  if (integer) {
    const meant = `${start} ${range.operator} ${stop} by 1`;
    const message = `this search tries real numbers, but the default of \`${integer}\` in Python is an integer`;
    const hint = `write \`${meant}\` for integers, or \`${start}.0\` if real numbers are meant`;
    context.report({ ...warning('python/data', message, hint), fixes: [replaceBy(meant)], spot: { node: range } });
  }
  return { form: 'between', from, to, log, whole };
}

/** The name of an argument of a PyTorch model that takes the axis, and has an integer as its default. */
function integerArgumentOf(axis: ast.Axis, { catalog }: Context): string | undefined {
  return AstUtils.streamAllContents(axis.$container.$container)
    .filter(ast.isArgument)
    .filter(({ value }) => ast.isNameReference(value) && value.target?.ref === axis)
    .find(
      ({ $container: call, name = '' }) =>
        ast.isCall(call) &&
        descriptorOfCall(call, catalog)?.otherArguments !== undefined &&
        modelsOfCall(call).some(({ advice }) => advice?.integerArguments?.includes(name)),
    )?.name;
}

/** Share of a range that `..<` leaves out before its end. */
const OPEN_END = 1e-9;

/** Both ends and the middle, for checks and estimates before the run. */
export function examplesOf({ from, to, log, whole }: Between): readonly (readonly Expr[])[] {
  const middle = log ? Math.sqrt(from * to) : (from + to) / 2;
  const between = whole ? Math.round(middle) : Number(middle.toPrecision(3));
  return [...new Set([from, between, to])].map((value) => [literal(value)]);
}

/** Whether the place that uses the axis takes whole numbers: counts, steps, and sizes in bytes. */
function takesWholeNumbers(axis: ast.Axis, { catalog }: Context): boolean {
  const expected = expectedOfAxis(axis, catalog);
  if (!expected) return false;
  const { param, what } = expected;
  return param?.kind === 'count' || param?.kind === 'bytes' || what === STEP_COUNT.what || what === STEP_LIMIT.what;
}

/**
 * Lines in an order in which each reads only earlier ones: `search alg = [ring, tree(chunks: k)]` comes after
 * `search k = ...`.
 */
export function inOrderOfUse(lines: readonly ast.Vary[]): readonly ast.Vary[] {
  const ordered = new Set<ast.Vary>();
  const visit = (line: ast.Vary, open: ReadonlySet<ast.Vary>): void => {
    if (ordered.has(line) || open.has(line)) return;
    for (const other of linesRead(line)) visit(other, new Set(open).add(line));
    ordered.add(line);
  };
  for (const line of lines) visit(line, new Set());
  return [...ordered];
}

/** The lines whose axes the values of a line read, directly or through columns. */
export function linesRead(line: ast.Vary): readonly ast.Vary[] {
  const lines = new Set<ast.Vary>();
  // The loop also visits the columns that it adds.
  const readers = new Set<AstNode>(line.values ? [line.values] : []);
  for (const reader of readers) {
    for (const { target } of AstUtils.streamAllContents(reader).filter(ast.isNameReference)) {
      const read = target?.ref;
      if (ast.isAxis(read)) lines.add(read.$container);
      else if (ast.isLetDeclaration(read) && ast.isExperiment(read.$container)) readers.add(read);
    }
  }
  return [...lines];
}

/** Replaces axes in choices by examples of their values, so that checks and estimates can read them. */
export function withExamples(
  rows: readonly (readonly Expr[])[],
  before: readonly AxisGroup[],
): { readonly rows: readonly (readonly Expr[])[]; readonly choices?: readonly (readonly Expr[])[] } {
  if (!rows.some((row) => row.some((cell) => namesIn(cell).size > 0))) return { rows };
  const scope: Scope = {
    lookup: (name) => exampleOf(name, before),
    at: () => {
      throw new EvaluationError('the values to search cannot depend on results');
    },
  };
  return { rows: rows.map((row) => row.map((cell) => exprOfValue(evaluate(cell, scope)))), choices: rows };
}

function exampleOf(name: string, groups: readonly AxisGroup[]): Value {
  for (const group of groups) {
    const column = group.axes.findIndex((axis) => axis.name === name);
    if (column < 0) continue;
    const rows = rowsOf(group);
    return rows[Math.floor(rows.length / 2)][column];
  }
  throw new EvaluationError(`\`${name}\` has no value here`);
}
