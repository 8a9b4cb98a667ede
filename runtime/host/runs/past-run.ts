/** The stored metadata of a run. Later versions must be able to read this format. */
import * as v from 'valibot';
import type { ExperimentReport } from '../../api/report.ts';
import type { RunInput } from '../../api/run-input.ts';
import { mainMetric } from './main-metric.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const list = <S extends v.GenericSchema>(item: S) => v.pipe(v.array(item), v.readonly());

const input = v.object({
  path: v.string(),
  role: v.picklist(['import', 'data', 'plugin']),
  text: v.optional(v.string()),
  hash: v.optional(v.string()),
  modules: v.optional(v.record(v.string(), v.string())),
}) satisfies v.GenericSchema<unknown, RunInput>;

/** What the user says about a run. */
export const labelsSchema = v.object({
  pinned: v.optional(v.boolean()),
  name: v.optional(v.string()),
  comment: v.optional(v.string()),
  /** When it was deleted, in ms since 1970. Its files stay for a day, so that this can be undone. */
  deletedAt: v.optional(v.number()),
});

export type RunLabels = v.InferOutput<typeof labelsSchema>;

const schema = v.object({
  ...labelsSchema.entries,
  version: v.literal(1),
  id: v.pipe(v.string(), v.regex(/^[\w-]+$/)),
  /** URI of the file that was run. The store of a project writes it relative to the project. */
  source: v.string(),
  file: v.string(),
  experiment: v.string(),
  /** ISO 8601 */
  started: v.pipe(v.string(), v.isoTimestamp()),
  seconds: v.number(),
  /** `interrupted` is never written: it is a `running` run whose process has died. */
  state: v.picklist(['running', 'interrupted', 'done', 'cancelled', 'failed']),
  /** The reason of a failure, as a sentence. */
  problem: v.nullable(v.string()),
  note: v.optional(v.string()),
  isQuick: v.optional(v.boolean()),
  /** Whether an exported `train.py` has measured it. `source` is then its result file. */
  isReal: v.optional(v.boolean()),
  runs: v.object({ done: count, total: count }),
  claims: v.object({ hold: count, total: count }),
  nFailures: count,
  pinned: v.boolean(),
  /** The source text of the run. */
  text: v.string(),
  /** Its imports, data files and plugins. Absent in runs of versions up to 0.4.0, like `plugins`. */
  inputs: v.optional(list(input)),
  /** Where the plugins that it used are loaded from. */
  plugins: v.optional(list(v.object({ module: v.string(), from: v.string() }))),
  /** The texts of its Python modules, by their paths from the folder of `source`. Absent up to 0.5.0, like all below. */
  modules: v.optional(v.record(v.string(), v.string())),
  /** The hashes of other files that Python has read, likewise. */
  readFiles: v.optional(v.record(v.string(), v.string())),
  versions: v.optional(v.record(v.string(), v.string())),
  isFromTerminal: v.optional(v.boolean()),
  /** The options `--seed` and `--set`. */
  seed: v.optional(v.number()),
  set: v.optional(list(v.object({ name: v.string(), value: v.string() }))),
  /** Under which the cache keeps the finished points of its command; see `Resume`. */
  resumeKey: v.optional(v.pipe(v.string(), v.regex(/^resume-[\da-f]{16}$/))),
  /** The id of the run that this one repeats, and whether the results are equal. */
  repeats: v.optional(v.object({ id: v.string(), isSame: v.boolean() })),
  metric: v.optional(
    v.object({ name: v.string(), unit: v.string(), best: v.number(), worst: v.number(), isHigherBetter: v.boolean() }),
  ),
});

export type PastRun = v.InferOutput<typeof schema>;

/** Versions up to 0.4.0 stored only the note, which began with these words. */
export const isQuickRun = ({ isQuick, note }: Pick<PastRun, 'isQuick' | 'note'>): boolean =>
  isQuick ?? note?.startsWith('quick run') ?? false;

/** `undefined` for invalid texts. */
export function parseJson<S extends v.GenericSchema>(expected: S, text = ''): v.InferOutput<S> | undefined {
  try {
    const { success, output } = v.safeParse(expected, JSON.parse(text));
    return success ? output : undefined;
  } catch {
    return undefined;
  }
}

export const readPastRun = (text: string | undefined): PastRun | undefined => parseJson(schema, text);

type Summary = Pick<PastRun, 'runs' | 'claims' | 'nFailures' | 'metric'>;

/** What is known of a run before it starts. */
export type RunFacts = Omit<
  PastRun,
  keyof Summary | keyof RunLabels | 'version' | 'id' | 'started' | 'seconds' | 'state' | 'problem'
>;

/** The id is random, because several processes write into one store. */
export function newRun(facts: RunFacts, started: Date): PastRun {
  return {
    version: 1,
    id: crypto.randomUUID().replaceAll('-', '').slice(0, 10),
    ...facts,
    started: started.toISOString(),
    seconds: 0,
    state: 'running',
    problem: null,
    ...summaryOf(null),
    pinned: false,
  };
}

/** A new run of the same texts and options. */
export function newRunLike(run: PastRun, started: Date): PastRun {
  const { source, file, experiment, text, inputs, plugins, modules, seed, set, resumeKey } = run;
  const isQuick = isQuickRun(run);
  return newRun({ source, file, experiment, text, inputs, plugins, modules, seed, set, resumeKey, isQuick }, started);
}

export function summaryOf(report: ExperimentReport | null): Summary {
  const claims = report?.expectations ?? [];
  const metric = report && mainMetric(report);
  return {
    runs: { done: report?.progress.done ?? 0, total: report?.progress.total ?? 0 },
    claims: { hold: claims.filter(({ passed }) => passed === true).length, total: claims.length },
    nFailures: report?.failures.length ?? 0,
    ...(metric && { metric }),
  };
}

/** All stored texts of a run, by their paths from the folder of its file. */
export function textsOf({ file, text, inputs = [], modules = {} }: PastRun): ReadonlyMap<string, string> {
  const ofInputs = inputs.flatMap((one) => (one.text === undefined ? [] : [[one.path, one.text] as const]));
  return new Map([[file, text], ...ofInputs, ...Object.entries(modules)]);
}

type ByPath = Readonly<Record<string, string>>;

/** The hashes of the data files whose contents are not stored. */
export function hashesOf({ inputs = [], readFiles }: Pick<PastRun, 'inputs' | 'readFiles'>): ByPath {
  const data = inputs.filter(({ role, path }) => role === 'data' && !path.endsWith('.py'));
  return { ...readFiles, ...Object.fromEntries(data.flatMap(({ path, hash }) => (hash ? [[path, hash]] : []))) };
}

/** Of the paths that both have. */
export const changedPaths = (before: ByPath, after: ByPath): string[] =>
  Object.keys(after).filter((path) => Object.hasOwn(before, path) && before[path] !== after[path]);

export const latestFirst = (runs: Iterable<PastRun>): PastRun[] =>
  [...runs].sort((a, b) => (a.started < b.started ? 1 : -1));
