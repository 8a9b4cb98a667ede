/** Protects results in the folder of `--out` from those of another file or of other settings. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Experiment } from '../../runtime/api/plan.ts';
import type { HeaderRecord, Origin } from '../../runtime/api/run.ts';
import { type Environment, UsageError } from '../environment.ts';
import { otherSource } from './source-of-results.ts';
import { type StoredRuns, storedRunsOf } from './stored-runs.ts';

export interface OwnResults {
  readonly experiments: readonly Experiment[];
  readonly origin: Origin;
  /** Replaces any results. */
  readonly force?: boolean;
  /** Replaces the seed of the experiments. */
  readonly seed?: number;
}

/** @throws UsageError if there are results of another file or of other settings. */
export async function refuseOtherResults(out: string, own: OwnResults, { cwd }: Environment): Promise<void> {
  if (own.force) return;
  for (const experiment of own.experiments) {
    for (const extension of ['jsonl', 'unfinished']) {
      const name = path.join(out, `${experiment.name}.${extension}`);
      const stored = await storedRunsOf(path.resolve(cwd, name));
      refuseOther(name, stored, { ...own, experiments: [experiment] });
      const named = stored?.header?.origin?.file;
      const other = named && otherSource(path.resolve(cwd, name), named, path.resolve(cwd, own.origin.file));
      if (other) throw differentResult(name, `it comes from \`${path.relative(cwd, other)}\``);
    }
  }
}

/** The same for the stored results of one experiment. */
export function refuseOther(
  name: string,
  stored: StoredRuns | undefined,
  { experiments: [experiment], origin, force, seed }: OwnResults,
): void {
  if (force || !stored || stored.isEmpty) return;
  const { header } = stored;
  // Results of 0.1.0 have no origin.
  if (header && !header.origin) return;
  const difference = header ? differenceOf(header, origin, seed ?? experiment.seed) : 'it was not written by Syncline';
  if (difference !== undefined) throw differentResult(name, difference);
}

function differentResult(name: string, difference: string): UsageError {
  return new UsageError(
    `\`${name}\` holds a different result: ${difference}; choose another folder, or replace it with --force`,
  );
}

function differenceOf({ origin: old, seed: oldSeed }: HeaderRecord, origin: Origin, seed: number): string | undefined {
  if (path.basename(old?.file ?? '') !== path.basename(origin.file)) return `it comes from \`${old?.file}\``;
  if (!isDeepStrictEqual(old?.set, origin.set))
    return `it has ${old?.set?.map((value) => `--set ${value}`).join(' ') ?? 'no --set'}`;
  if (old?.quick !== origin.quick)
    return old?.quick ? 'it comes from a quick run' : 'it comes from a full run, and this run is quick';
  return oldSeed === seed ? undefined : `its seed is ${oldSeed}`;
}
