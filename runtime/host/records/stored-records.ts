/** Prepares the records of a run for storage, in the same way for the command line and the editor. */
import type { BodyPlaces, ClaimPlace, ExperimentPlan } from '../../api/plan.ts';
import type { Origin, RunRecord, ShardInfo } from '../../api/run.ts';
import { withRelativeAddresses, withRelativePaths } from '../../base/files/relative-paths.ts';
import { withLineOfFault } from '../../report/notes/body-faults.ts';

export interface RunSource {
  /** Without it, the header stays as the runner wrote it. */
  readonly origin: Origin | undefined;
  readonly plan: ExperimentPlan;
  readonly claimPlaces: readonly ClaimPlace[];
  /** For the lines of failures in bodies. */
  readonly bodies: readonly BodyPlaces[] | undefined;
  /** The URL of the file that is run, then its other spellings. Results name files by their paths from its folder. */
  readonly urls: readonly string[];
  readonly shard?: ShardInfo;
}

export function asStored(record: RunRecord, { origin, plan, claimPlaces, bodies, urls, shard }: RunSource): RunRecord {
  if (record.type !== 'header') return withRelativePaths(withLineOfFault(record, bodies), urls);
  return origin
    ? { ...record, origin, plan: withRelativeAddresses(plan, urls[0] ?? ''), claimPlaces, ...(shard && { shard }) }
    : record;
}
