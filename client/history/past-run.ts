/** The stored facts of a past run. Later versions must be able to read this format. */
import * as v from 'valibot';
import type { RunInput } from '../../runtime/api/run-input.ts';
import type { ResultsView } from '../messages.ts';

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const list = <S extends v.GenericSchema>(item: S) => v.pipe(v.array(item), v.readonly());

const input = v.object({
  path: v.string(),
  role: v.picklist(['import', 'data', 'plugin']),
  text: v.optional(v.string()),
  hash: v.optional(v.string()),
  modules: v.optional(v.record(v.string(), v.string())),
}) satisfies v.GenericSchema<unknown, RunInput>;

const schema = v.object({
  version: v.literal(1),
  id: v.pipe(v.string(), v.regex(/^[\w-]+$/)),
  /** URI of the file that was run. */
  source: v.string(),
  file: v.string(),
  experiment: v.string(),
  /** ISO 8601 */
  started: v.pipe(v.string(), v.isoTimestamp()),
  seconds: v.number(),
  state: v.picklist(['done', 'cancelled', 'failed']),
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
});

export type PastRun = v.InferOutput<typeof schema>;

/** Versions up to 0.4.0 stored only the note, which began with these words. */
export const isQuickRun = ({ isQuick, note }: Pick<PastRun, 'isQuick' | 'note'>): boolean =>
  isQuick ?? note?.startsWith('quick run') ?? false;

/** `undefined` for invalid texts. */
export function readPastRun(text: string): PastRun | undefined {
  try {
    const { success, output } = v.safeParse(schema, JSON.parse(text));
    return success ? output : undefined;
  } catch {
    return undefined;
  }
}

export interface RunFacts extends Pick<PastRun, 'inputs' | 'plugins'> {
  readonly id: string;
  readonly source: string;
  readonly started: Date;
  readonly seconds: number;
  readonly text: string;
}

/** Creates the facts of a finished run. */
export function pastRun({ started, ...facts }: RunFacts, view: ResultsView): PastRun {
  const { file, experiment, state, problem, note, isQuick, report } = view;
  const claims = report?.expectations ?? [];
  return {
    version: 1,
    ...facts,
    ...{ file, experiment, problem },
    started: started.toISOString(),
    state: state === 'running' ? 'cancelled' : state,
    ...(note !== undefined && { note }),
    ...(isQuick && { isQuick }),
    runs: { done: report?.progress.done ?? 0, total: report?.progress.total ?? 0 },
    claims: { hold: claims.filter(({ passed }) => passed === true).length, total: claims.length },
    nFailures: report?.failures.length ?? 0,
    pinned: false,
  };
}
