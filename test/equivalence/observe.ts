/** Checks and runs a program, and compares what users see of two programs. */
import { createAnalyzer } from '../../language/analyze.ts';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { ChartModel, ExperimentReport } from '../../runtime/api/report.ts';
import { runExperiment } from '../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createReport } from '../../runtime/report/create-report.ts';

export interface Program {
  readonly main: string;
  /** The text of `other.syncline`. */
  readonly imported?: string;
}

export interface Observation {
  readonly errors: readonly string[];
  /** Their codes. */
  readonly warnings: readonly string[];
  /** Absent after an error. */
  readonly report?: ExperimentReport;
}

/** Relative difference that another order of additions can cause. */
const ROUNDING = 1e-9;

let importedText: string | undefined;
const analyze = createAnalyzer(builtinCatalog, async () => importedText);

export async function observe({ main, imported }: Program): Promise<Observation> {
  importedText = imported;
  const { issues, planned } = await analyze(main, 'memory:/main.syncline');
  const errors = issues
    .filter(({ severity }) => severity === 'error')
    .map(({ code, message }) => `${code}: ${message}`);
  const warnings = issues.filter(({ severity }) => severity === 'warning').map(({ code }) => code);
  if (!planned) return { errors, warnings };
  // A plan reaches its runner as JSON.
  const experiment: Experiment = JSON.parse(JSON.stringify(planned.plan.experiments[0]));
  return { errors, warnings, report: createReport(experiment, [...runExperiment(experiment, builtinCatalog)]) };
}

/** What may differ between two programs. */
export interface Allowance {
  /** The new name of an axis or a column, by its old one. */
  readonly renamed?: Readonly<Record<string, string>>;
  readonly warnings?: readonly string[];
}

export function differences(a: Observation, b: Observation, { renamed = {}, warnings = [] }: Allowance): string[] {
  if (!a.report || !b.report) return [...a.errors, ...b.errors].map((error) => `error ${error}`);
  // Metrics such as `stepsTo(loss <= 1)` are named after their text, and a new name can hide a metric.
  const names = [...a.report.axes, ...a.report.metrics]
    .map(({ name }) => name)
    .filter((name) => /^\w+$/.test(name) && !Object.values(renamed).includes(name));
  const first = factsOf(
    a.report,
    names.map((name) => [name, name]),
  );
  const second = factsOf(
    b.report,
    names.map((name) => [name, Object.hasOwn(renamed, name) ? renamed[name] : name]),
  );
  for (const code of a.warnings) first.set(`warning ${code}`, true);
  for (const code of b.warnings) second.set(`warning ${code}`, true);
  return [...new Set([...first.keys(), ...second.keys()])]
    .filter((key) => !warnings.some((code) => key === `warning ${code}`) && !isClose(first.get(key), second.get(key)))
    .map((key) => `${key}: ${first.get(key)} and ${second.get(key)}`);
}

const isClose = (a: unknown, b: unknown): boolean =>
  Object.is(a, b) ||
  (typeof a === 'number' && typeof b === 'number' && Math.abs(a - b) <= ROUNDING * Math.abs(a) + 1e-13);

/** Numbers and conditions by their path. Texts are left out, because they quote the file. */
function factsOf(
  report: ExperimentReport,
  names: readonly (readonly [key: string, name: string])[],
): Map<string, unknown> {
  const facts = new Map<string, unknown>();
  function add(path: string, value: unknown): void {
    if (typeof value === 'object' && value !== null) {
      // The axis values of a series or a mark are compared by position, because an axis can be renamed.
      const parts = / (?:axes|point|points \d+)$/.test(path) ? Object.values(value) : value;
      for (const [key, part] of Object.entries(parts)) add(`${path} ${key}`, part);
    } else if (value !== undefined && (typeof value !== 'string' || /^direction| (better|outcome|scale)$/.test(path))) {
      facts.set(path, value);
    }
  }
  const { rows, statistics = [], directions = {}, failures, expectations, charts } = report;
  const own = (record: Readonly<Record<string, unknown>>, name: string) =>
    Object.hasOwn(record, name) ? record[name] : undefined;
  for (const [key, name] of names) {
    add(
      `row ${key}`,
      rows.map((row) => row[name]),
    );
    add(
      `statistics ${key}`,
      statistics.filter(({ columns }) => Object.hasOwn(columns, name)).map(({ columns }) => columns[name]),
    );
    add(`direction ${key}`, own(directions, name));
  }
  add('failures', failures.length);
  add(
    'claim',
    expectations.map(({ passed, measured, difference, failing }) => ({
      passed,
      measured,
      difference,
      nFailing: failing?.nPoints,
    })),
  );
  add('chart', charts.filter(({ isDefault }) => !isDefault).map(withoutTarget));
  return facts;
}

/** Only a metric or a column that names it gets the line of its target, and a rewrite can turn it into a formula. */
const withoutTarget = (chart: ChartModel): ChartModel =>
  'series' in chart
    ? { ...chart, series: chart.series.filter(({ role, name }) => role !== 'reference' || !name.startsWith('target ')) }
    : chart;
