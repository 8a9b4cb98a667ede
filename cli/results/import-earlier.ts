/**
 * Imports the points of Syncline 0.1.0 results into the store, so that a run continues from them, and prints what was
 * taken. One of the points is run again first, because the results do not say on which machine and JavaScript engine
 * they were computed.
 */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { count } from '../../driver/count.ts';
import { type Environment, UsageError } from '../../driver/environment.ts';
import type { ExperimentPlan } from '../../runtime/api/plan.ts';
import type { RunRecord, SummaryRecord } from '../../runtime/api/run.ts';
import { headerIn } from '../../runtime/base/records/scan.ts';
import { idOfCode } from '../../runtime/host/cache/code-id.ts';
import { type EarlierPoint, earlierPoints, resultOf } from '../../runtime/host/cache/earlier-points.ts';
import { openStore } from '../../runtime/host/cache/open-store.ts';
import { createPointStore } from '../../runtime/host/cache/point-store.ts';
import { RunCrash, type Runner } from '../../runtime/host/process/start-run.ts';
import { shardOfRun } from '../../runtime/host/shards/division.ts';
import { canonicalJson } from '../../runtime/operations/content-id.ts';
import { readRecords } from './read-results.ts';
import { recordFilesAt } from './record-files.ts';

export interface EarlierResults {
  readonly file: string;
  readonly experiment: string;
  readonly records: readonly RunRecord[];
}

/**
 * Reads the results in `from`, a folder or file named by the user; otherwise those that `--out` would replace.
 * @throws UsageError if `from` has no results of 0.1.0.
 */
export async function readEarlier(
  { from, out, fresh }: { readonly from?: string; readonly out?: string; readonly fresh?: boolean },
  { cwd }: Environment,
): Promise<readonly EarlierResults[]> {
  if (fresh && from !== undefined)
    throw new UsageError('--fresh runs every point, but --continue reuses earlier results: remove one of them');
  if (fresh) return [];
  const place = from ?? out;
  if (place === undefined) return [];
  const results: EarlierResults[] = [];
  for (const file of from === undefined ? filesOrNone(place, cwd) : recordFilesAt(place, cwd)) {
    const text = await readFile(path.resolve(cwd, file), 'utf8');
    // Other files in the output folder are ignored.
    if (from === undefined && !isOfFirstVersion(text)) continue;
    const records = readRecords(text, file);
    for (const header of records)
      if (header.type === 'header' && !header.origin) {
        const { experiment } = header;
        results.push({ file, experiment, records: records.filter((record) => record.experiment === experiment) });
      }
  }
  if (from !== undefined && results.length === 0)
    throw new UsageError(
      `there are no results of Syncline 0.1.0 in \`${from}\`; later versions cache their points automatically`,
    );
  return results;
}

function filesOrNone(place: string, cwd: string): readonly string[] {
  try {
    return recordFilesAt(place, cwd);
  } catch {
    return [];
  }
}

function isOfFirstVersion(text: string): boolean {
  const header = headerIn(text.slice(0, text.indexOf('\n') + 1));
  return header !== undefined && !header.origin;
}

/** `plan` must contain only this experiment. */
export async function importEarlier(
  plan: ExperimentPlan,
  earlier: readonly EarlierResults[],
  seed: number | undefined,
  runner: Runner,
  environment: Environment,
): Promise<void> {
  const { store, stderr, catalog, runnerPath, plugins } = environment;
  const [experiment] = plan.experiments;
  const own = earlier.filter(({ experiment: name }) => name === experiment.name);
  if (own.length === 0) return;
  const files = own.map(({ file }) => `\`${file}\``).join(', ');
  const { taken, nRuns, reasons } = earlierPoints(
    experiment,
    own.flatMap(({ records }) => records),
    { seed, catalog },
  );
  const say = (nTaken: number, why: string): void => {
    const others = nTaken === nRuns ? '' : `; ${nTaken === 0 ? 'all' : 'the others'} run now: ${why}`;
    const found = nTaken === 0 ? 'none' : nTaken;
    stderr.write(`${experiment.name}: reused ${found} of ${count(nRuns, 'run')} from ${files}${others}\n`);
  };
  const none = (why: string): void => say(0, why);
  if (!store) return none('SYNCLINE_CACHE is off');
  if (plugins.refs.length > 0) return none('results of 0.1.0 do not record the version of plugins');
  const why = reasons.join(', and ');
  if (taken.length === 0) return none(why);
  if (!(await isSameHere(taken[0], nRuns, plan, seed, runner, environment)))
    return none('a point that was run again has different results');

  const open = openStore(store, idOfCode(path.join(path.dirname(runnerPath), 'engine.cjs')));
  const known = new Map(taken.map(({ spec, record }) => [spec.id, record]));
  const points = createPointStore(open.ofRun, ({ id }) => resultOf(known.get(id) as SummaryRecord), '', open.keep);
  for (const { spec } of taken) points.runPoint(spec);
  points.close();
  open.close();
  if (open.problem !== undefined) return none(open.problem);
  say(taken.length, why);
}

/** Runs a point again, compares its result, and stores it. */
async function isSameHere(
  { run, record }: EarlierPoint,
  nRuns: number,
  plan: ExperimentPlan,
  seed: number | undefined,
  runner: Runner,
  { store, interrupt }: Environment,
): Promise<boolean> {
  let found: RunRecord | undefined;
  const request = { plan, experiment: plan.experiments[0].name, seed, store, shard: shardOfRun(run, nRuns) };
  const onRecord = (one: RunRecord): void => {
    if (one.type === 'summary') found = one;
  };
  try {
    await runner.run(request, { signal: interrupt, onRecord });
  } catch (error) {
    // Problems are reported by the full run.
    if (!(error instanceof RunCrash)) throw error;
  }
  return found !== undefined && figuresOf(found as SummaryRecord) === figuresOf(record);
}

/** The results of a run, independent of the order of their keys. */
const figuresOf = ({ metrics, trace, particles, field }: SummaryRecord): string =>
  canonicalJson({ metrics, trace, particles, field });
