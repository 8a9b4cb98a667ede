/**
 * Elaborates `measure` lines: data that runs keep (`trace`, `particles`, `field`), and metrics computed from a run by a
 * kind of the catalog (`tailMean(of: "loss")`).
 */

import type { Kept } from '../../../runtime/api/chart.ts';
import type { Param } from '../../../runtime/api/descriptor.ts';
import type { Expr, Value } from '../../../runtime/api/expr.ts';
import { isErrorFinding } from '../../../runtime/api/issue.ts';
import type { MetricDescriptor } from '../../../runtime/api/metric.ts';
import type { DerivedMetric, Experiment } from '../../../runtime/api/plan.ts';
import { MEASURE_KINDS, type MeasureKind } from '../../../runtime/api/statement-kinds.ts';
import { checkParamValue } from '../../../runtime/base/expr/check-param.ts';
import * as ast from '../../generated/ast.ts';
import { type Context, constantOf } from '../context.ts';
import { outOfRange, simpleError } from '../issues.ts';
import { constantArgs, defaultOf } from '../values/elaborate-call.ts';
import { elaborateInPlace } from '../values/elaborate-expression.ts';
import { findingsOf } from '../values/kind-findings.ts';
import { argumentsOf, type StatementArguments } from './elaborate-statement.ts';

export type Measured = Pick<Experiment, 'trace' | 'particles' | 'field' | 'derived'>;

/** `undefined` after an error. */
export function elaborateMeasures(experiment: ast.Experiment, context: Context): Measured | undefined {
  const found = new Map<string, Readonly<Record<string, Value | undefined>>>();
  const derived: DerivedMetric[] = [];
  const seen = new Set<string>();
  let isWhole = true;
  for (const line of experiment.statements.filter(ast.isMeasure)) {
    const wrong = (code: string, message: string, hint?: string) => {
      isWhole = false;
      context.report({ ...simpleError(code, message, hint), spot: { node: line } });
    };
    if (line.kind !== undefined && seen.has(line.kind)) {
      wrong('experiment/second-measure', `an experiment has one \`measure ${line.kind}\`, found a second`);
      continue;
    }
    if (line.kind !== undefined) seen.add(line.kind);
    const isKept = MEASURE_KINDS.some(({ name }) => name === line.kind);
    if (isKept && !experiment.statements.some(ast.isTrain)) {
      wrong('measure/no-training', `\`measure ${line.kind}\` needs a training run, found no \`train\` line`);
    }
    const args = argumentsOf(line, context);
    const values = args?.isWhole ? valuesOf(args, context) : undefined;
    if (!args || !values) {
      isWhole = false;
      continue;
    }
    const metric = isKept ? undefined : context.catalog.find('metric', args.kind.name);
    if (!metric) {
      found.set(
        args.kind.name,
        Object.fromEntries(Object.entries(values).map(([name, expr]) => [name, constantOf(expr)])),
      );
      continue;
    }
    const absent = neededBy(metric, values, experiment);
    for (const what of absent) {
      wrong(
        'measure/not-kept',
        `\`${metric.name}\` needs the data that \`measure ${what}\` records`,
        `add the line \`${lineOf(what)}\``,
      );
    }
    const fits = absent.length === 0 && isConsistent(line, metric, values, args, context);
    if (fits) derived.push({ name: metric.name, unit: metric.unit, kind: metricKind(metric, values) });
    else isWhole = false;
  }
  if (!isWhole) return undefined;
  const number = (kind: MeasureKind, param: string) => found.get(kind)?.[param] as number;
  return {
    trace: found.has('trace') ? { every: number('trace', 'every') } : null,
    particles: found.has('particles'),
    field: found.has('field') ? { points: number('field', 'points') } : null,
    derived,
  };
}

type Values = Readonly<Record<string, Expr>>;

const metricKind = ({ category, name }: MetricDescriptor, args: Values): Expr => ({
  op: 'kind',
  category,
  kind: name,
  label: name,
  args,
});

const lineOf = (kept: Kept): string =>
  `measure ${MEASURE_KINDS.find(({ name }) => name === kept)?.examples[0] ?? kept}`;

/** The data that a metric needs and no `measure` line keeps. */
function neededBy(metric: MetricDescriptor, values: Values, experiment: ast.Experiment): readonly Kept[] {
  const kept = new Set<string | undefined>(experiment.statements.filter(ast.isMeasure).map(({ kind }) => kind));
  const constants = constantArgs(values);
  return (metric.needs?.((constants ?? {}) as never) ?? []).filter((what) => !kept.has(what));
}

/** Reports findings of the metric about its own values. */
function isConsistent(
  line: ast.Measure,
  metric: MetricDescriptor,
  values: Values,
  { args }: StatementArguments,
  context: Context,
): boolean {
  const constants = constantArgs(values);
  const findings = constants ? findingsOf(metric, constants, context.catalog) : [];
  for (const { code, severity = 'error', message, hint, param } of findings) {
    const node = (param && args.get(param)) || line;
    context.report({ ...simpleError(code, message, hint), severity, spot: { node } });
  }
  return !findings.some(isErrorFinding);
}

/** The value or default of every parameter; only constants, because a metric covers a whole run. */
function valuesOf({ kind, args }: StatementArguments, context: Context): Values | undefined {
  const values: Record<string, Expr> = {};
  for (const [name, param] of Object.entries(kind.params)) {
    const argument = args.get(name);
    const expr = argument ? given(argument, name, param, context) : byDefault(param, context);
    if (!expr) return undefined;
    values[name] = expr;
  }
  return values;
}

function byDefault(param: Param, { catalog }: Context): Expr | undefined {
  return param.default === undefined ? undefined : defaultOf(param, param.default, catalog);
}

function given(argument: ast.Argument, name: string, param: Param, context: Context): Expr | undefined {
  const { expr } = elaborateInPlace(argument.value, { ...context, phase: 'constant' });
  const value = constantOf(expr);
  const problem = value === undefined ? undefined : checkParamValue(param, value);
  if (problem) context.report({ ...outOfRange(`\`${name}\``, problem), spot: { node: argument.value } });
  return problem ? undefined : expr;
}
